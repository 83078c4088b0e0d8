package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** Ottla's engine and Kafka Streams, and the one node of Ottla against which both run. */
final class Libraries {
    static final String PEER = "kafka";
    static final List<String> PRODUCTS = List.of(Run.OTTLA, PEER);

    private static final String PEER_VERSION = "4.4.0";

    private final Run run;
    private final Broker node;
    private final Map<String, String> classPaths = new HashMap<>();

    /** Starts the node. Both libraries get the same kafka-clients and RocksDB. */
    Libraries(Run run) throws Exception {
        this.run = run;
        Path jars = run.libraries("streams", PEER_VERSION);
        try (Stream<Path> files = Files.list(jars)) {
            Stream<Path> shared =
                    files.filter(file -> file.getFileName().toString().matches("(?!kafka-streams-).*\\.jar"));
            classPaths.put(
                    Run.OTTLA,
                    Stream.concat(Stream.of(Run.CLASSES, Run.CHECKOUT.resolve("streams/target/classes")), shared)
                            .map(Path::toString)
                            .collect(Collectors.joining(":")));
        }
        classPaths.put(run.comparedWith(PEER), Run.CLASSES + ":" + jars.resolve("*"));
        // A round writes up to a gigabyte, which must be gone before the next.
        node = run.cluster(Run.OTTLA, 1, "log.segment.delete.delay.ms=0")
                .start()
                .broker();
    }

    Broker node() {
        return node;
    }

    /** A JVM without an instance yet. The name selects its state folder and its log. */
    ApplicationProcess launch(String product, String workload, String name) throws IOException {
        return launch(product, workload, name, name);
    }

    /** Launches a JVM without an instance yet. Several JVMs can use the state folder {@code folder} in turn. */
    ApplicationProcess launch(String product, String workload, String folder, String name) throws IOException {
        Path state = run.work(product + "-" + folder);
        List<String> command = new ArrayList<>(
                List.of(Child.jdk("java"), "-Xmx1g", "-XX:+UseG1GC", "-XX:-UseDynamicNumberOfCompilerThreads"));
        Collections.addAll(command, LiveMemory.JVM_OPTIONS.split(" "));
        Collections.addAll(command, "-Djava.io.tmpdir=" + state, "-cp", classPaths.get(product));
        Collections.addAll(
                command,
                "io.ottla.benchmarks.streams.Application",
                workload,
                node.clients().bootstrap(),
                state.toString());
        return new ApplicationProcess(product, Child.converse(run.log(product + "-" + name), Map.of(), command));
    }

    String create(String topic) throws Exception {
        return node.clients().create(Clients.topic(topic, Load.PARTITIONS, 1));
    }

    void deleteTopicsOf(String id) throws Exception {
        try (Admin admin = node.clients().admin()) {
            admin.deleteTopics(admin.listTopics().names().get().stream()
                            .filter(topic -> topic.startsWith(id + "-"))
                            .toList())
                    .all()
                    .get();
        }
    }
}
