package io.ottla.benchmarks.connect;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Connect beside Kafka's distributed worker, with the same plugins and Ottla's brokers. */
public final class ConnectBench {
    private static final String PEER = "kafka";
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    private final Run run;
    private final ConnectPlugins plugins;

    private ConnectBench(Run run) throws IOException {
        this.run = run;
        plugins = new ConnectPlugins(run);
    }

    /** Kafka's tasks wait 5 minutes for a lost worker, so its failover is not run. */
    public static void measure(Run run) throws Exception {
        List<String> workloads = run.workloads("start", "files", "add", "failover");
        ConnectBench bench = new ConnectBench(run);
        if (!workloads.equals(List.of("failover"))) {
            bench.oneNode(Run.OTTLA, workloads);
            bench.oneNode(run.comparedWith(PEER), workloads);
        }
        if (workloads.contains("failover")) {
            bench.failover();
        }
    }

    /** Ottla's start includes its broker; Kafka's worker finds one running. */
    private void oneNode(String product, List<String> workloads) throws Exception {
        List<String> settings = settings(plugins.used() + "," + plugins.others());
        boolean own = product.equals(Run.OTTLA);
        try (Cluster cluster = run.cluster(Run.OTTLA, 1, own ? forOttla(settings) : new String[0])
                .prepare()) {
            long start = System.nanoTime();
            URI api = cluster.startParts().http(1);
            List<Child> peers = new ArrayList<>();
            if (!own) {
                start = System.nanoTime();
                api = URI.create("http://" + cluster.spareAddress());
                peers.add(startKafkasWorker(cluster, api, settings));
            }
            String listed = Cluster.awaitHttp(api.resolve("/connector-plugins"));
            run.recorder(product, "start").add("ms", TimeLimit.msSince(start));
            run.recorder(product, "start")
                    .add(
                            "connectors_listed",
                            new ObjectMapper()
                                    .readTree(listed).findValuesAsText("class").stream()
                                            .filter(name -> !name.contains("Mirror"))
                                            .distinct()
                                            .count());

            ConnectWorkloads load = workloads(product, api, cluster, peers);
            if (workloads.contains("files")) {
                load.copyFiles(cluster.broker());
            }
            if (workloads.contains("add")) {
                load.addConnector();
                if (own) {
                    load.exhaustMemory();
                }
            }
            peers.forEach(Child::close);
        }
    }

    private void failover() throws Exception {
        Cluster cluster = run.cluster(
                        Run.OTTLA, 3, forOttla(settings(plugins.used().toString())))
                .with("default.replication.factor=3")
                .startParts();
        for (int node = 1; node <= cluster.size(); node++) {
            Cluster.awaitHttp(cluster.http(node).resolve("/connector-plugins"));
        }
        workloads(Run.OTTLA, cluster.http(1), cluster, List.of()).failOver(() -> cluster.kill(1));
    }

    private ConnectWorkloads workloads(String product, URI api, Cluster cluster, List<Child> peers) throws IOException {
        List<ProcessHandle> processes = Stream.concat(Stream.of(cluster.node(1)), peers.stream())
                .map(child -> ProcessHandle.of(child.pid()).orElseThrow())
                .toList();
        return new ConnectWorkloads(
                run, product, new ConnectRest(api.getAuthority()), run.work("files-" + api.getPort()), processes);
    }

    private static List<String> settings(String pluginPath) {
        return List.of("plugin.path=" + pluginPath, "key.converter=" + STRINGS, "value.converter=" + STRINGS);
    }

    private static String[] forOttla(List<String> settings) {
        return settings.stream().map(setting -> "ottla.connect." + setting).toArray(String[]::new);
    }

    /** Heap and collector as in Kafka's start scripts; log level as in Ottla's worker. */
    private Child startKafkasWorker(Cluster cluster, URI api, List<String> settings) throws IOException {
        List<String> lines = new ArrayList<>(settings);
        lines.addAll(List.of("group.id=connect", "listeners=" + api, "bootstrap.servers=" + cluster.address(1)));
        for (String store : List.of("config", "offset", "status")) {
            lines.addAll(List.of(store + ".storage.topic=" + store, store + ".storage.replication.factor=1"));
        }
        Path file = Files.write(run.work("worker").resolve("worker.properties"), lines);
        return Child.start(
                run.log("kafka-worker"),
                Map.of(),
                List.of(
                        Child.jdk("java"),
                        "-Xms256M",
                        "-Xmx2G",
                        "-XX:+UseG1GC",
                        "-XX:MaxGCPauseMillis=20",
                        "-XX:InitiatingHeapOccupancyPercent=35",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        plugins.workerClassPath(),
                        "org.apache.kafka.connect.cli.ConnectDistributed",
                        file.toString()));
    }
}
