package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Apache Kafka from its Maven artifacts: combined KRaft nodes with the settings and JVM options of its distribution. */
final class KafkaCluster extends Cluster {
    private static final String CLUSTER_ID = "b3R0bGEtYmVuY2gta2Fma2";

    private final String classPath;

    KafkaCluster(String product, Place place, int size, Path libraries) {
        super(product, place, size);
        classPath = libraries.resolve("*").toString();
    }

    @Override
    public Cluster withTlsListener() {
        String listeners = "PLAINTEXT://" + address(1) + ",SSL://" + spareAddress();
        return with(
                "listeners=" + listeners + ",CONTROLLER://" + internalAddress(1), "advertised.listeners=" + listeners);
    }

    /** Formats the folders. */
    @Override
    void prepareNodes() throws IOException {
        for (int node = 1; node <= size(); node++) {
            Child.complete(
                    log(node),
                    Child.jdk("java"),
                    "-Xmx256M",
                    "-cp",
                    classPath,
                    "kafka.tools.StorageTool",
                    "format",
                    "-t",
                    CLUSTER_ID,
                    "-c",
                    properties(node).toString());
        }
    }

    @Override
    Child launch(int node) throws IOException {
        Path logging = Files.writeString(folder(node).resolve("log4j2.properties"), """
                status = error
                appender.out.type = Console
                appender.out.name = out
                appender.out.layout.type = PatternLayout
                appender.out.layout.pattern = [%d] %p %m (%c)%n
                rootLogger.level = INFO
                rootLogger.appenderRef.out.ref = out
                """);
        return Child.start(
                log(node),
                variables(),
                List.of(
                        Child.jdk("java"),
                        "-Xmx1g",
                        "-Xms1g",
                        "-XX:+UseG1GC",
                        "-XX:MaxGCPauseMillis=20",
                        "-XX:InitiatingHeapOccupancyPercent=35",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-Djava.awt.headless=true",
                        "-Xlog:gc*:file=" + folder(node).resolve("gc.log") + ":time,tags",
                        "-Dcom.sun.management.jmxremote=true",
                        "-Dlog4j2.configurationFile=" + logging,
                        "-cp",
                        classPath,
                        "kafka.Kafka",
                        properties(node).toString()));
    }

    /** Of two lines with the same name, the later one counts. */
    private Path properties(int node) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "process.roles=broker,controller",
                "node.id=" + node,
                "controller.quorum.voters=" + each(voter -> voter + "@" + internalAddress(voter)),
                "listeners=PLAINTEXT://" + address(node) + ",CONTROLLER://" + internalAddress(node),
                "advertised.listeners=PLAINTEXT://" + address(node),
                "inter.broker.listener.name=PLAINTEXT",
                "controller.listener.names=CONTROLLER",
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL",
                "log.dirs=" + folder(node).resolve("data"),
                "offsets.topic.replication.factor=" + size()));
        for (String topic : List.of("share.coordinator.state.topic", "transaction.state.log")) {
            lines.add(topic + ".replication.factor=" + size());
            lines.add(topic + ".min.isr=" + Math.min(2, size()));
        }
        lines.addAll(settings());
        return Files.write(folder(node).resolve("server.properties"), lines);
    }
}
