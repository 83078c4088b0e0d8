package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** One application on Ottla's engine and on Kafka Streams, against the same node of Ottla. */
public final class StreamsBench implements AutoCloseable {
    private static final String PEER = "kafka";
    private static final String PEER_VERSION = "4.3.1";

    private final Run run;
    private final Clients clients;
    private final Load load;
    private final Map<String, String> classPaths = new LinkedHashMap<>();

    /** Both libraries get the same kafka-clients and RocksDB. */
    private StreamsBench(Run run) throws Exception {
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
        clients = run.cluster(Run.OTTLA, 1).start().clients();
        load = new Load(clients.bootstrap());
    }

    public static void speed(Run run) throws Exception {
        List<String> workloads = run.workloads("map", "count", "window", "join");
        long records = run.size(1_200_000, 30_000);
        try (StreamsBench bench = new StreamsBench(run)) {
            long nowMs = System.currentTimeMillis();
            bench.load.fill(bench.create("table"), Load.KEYS, Load.KEYS, nowMs - records);
            bench.load.fill(bench.create("input"), records, Load.KEYS, nowMs);
            for (String workload : workloads) {
                for (String product : bench.classPaths.keySet()) {
                    TimeLimit.run(
                            product + "'s " + workload,
                            Duration.ofSeconds(180 + records / 5_000),
                            () -> bench.speed(product, workload, records));
                }
            }
        }
    }

    private void speed(String product, String workload, long records) throws Exception {
        String id = product + "-" + workload;
        String output = create(id + "-out");
        try (ApplicationProcess application = start(product, workload, "only", records)) {
            String[] speed = application.process().readLine().split(" ");
            Samples.Recorder recorder = run.recorder(product, workload);
            recorder.add("records_per_s", Double.parseDouble(speed[0]));
            recorder.add("cpu_s_per_million", Double.parseDouble(speed[1]));
            recorder.add("peak_rss_MiB", application.peakMemoryMib());
            recorder.add("p99_ms", load.p99Ms("input", output));
        }
        deleteTopicsOf(id);
    }

    public static void failover(Run run) throws Exception {
        int stateMib = run.size(1_024, 8);
        try (StreamsBench bench = new StreamsBench(run)) {
            for (String product : bench.classPaths.keySet()) {
                TimeLimit.run(
                        product + "'s failover",
                        Duration.ofSeconds(400 + stateMib / 2),
                        () -> bench.failover(product, stateMib * 1024L));
            }
        }
    }

    private void failover(String product, long keys) throws Exception {
        String id = product + "-failover";
        String input = create(id + "-in");
        String output = create(id + "-out");
        try (ApplicationProcess survivor = start(product, "failover", "survivor", 0);
                ApplicationProcess victim = start(product, "failover", "victim", 0)) {
            victim.awaitReady();
            survivor.awaitReady();
            load.fill(input, keys, keys, System.currentTimeMillis());
            load.awaitRecords(output, keys);
            // Ready again means that the standbys have caught up.
            victim.awaitReady();
            survivor.awaitReady();
            run.recorder(product, "failover")
                    .add("longest_gap_s", load.longestGapSeconds(input, output, victim::close));
        }
        deleteTopicsOf(id);
    }

    private ApplicationProcess start(String product, String workload, String instance, long records)
            throws IOException {
        String id = product + "-" + workload;
        Path state = run.work(instance);
        return new ApplicationProcess(Child.converse(
                run.log(id + "-" + instance),
                Map.of(),
                List.of(
                        Child.jdk("java"),
                        "-Xmx1g",
                        "-XX:+UseG1GC",
                        "-Djava.io.tmpdir=" + state,
                        "-cp",
                        classPaths.get(product),
                        "io.ottla.benchmarks.streams.Application",
                        workload,
                        id,
                        clients.bootstrap(),
                        state.toString(),
                        Long.toString(records))));
    }

    private String create(String topic) throws Exception {
        return clients.create(Clients.topic(topic, Load.PARTITIONS, 1));
    }

    private void deleteTopicsOf(String id) throws Exception {
        try (Admin admin = clients.admin()) {
            clients.delete(admin.listTopics().names().get().stream()
                    .filter(topic -> topic.startsWith(id))
                    .toList());
        }
    }

    @Override
    public void close() {
        load.close();
    }
}
