package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** What the backup costs the keyed load, and how long its restore takes. The store is a directory on the nodes' disk. */
public final class BackupCost {
    private static final String ON = "ottla.backup.enable=true";
    private static final String WITHOUT = "without-backup";

    private BackupCost() {}

    public static void measure(Run run) throws Exception {
        for (String workload : run.workloads("keyed", "restore")) {
            if (workload.equals("keyed")) {
                keyed(run);
            } else {
                restore(run);
            }
        }
    }

    /** With the default interval no sample has a round, so a third node has one in each. */
    private static void keyed(Run run) throws Exception {
        Path program = KeyedClient.compile(run);
        List<Cluster> clusters = List.of(
                run.cluster(run.comparedWith(WITHOUT), 1),
                withBackup(run, Run.OTTLA, run.work("store")),
                withBackup(run, "round-every-5s", run.work("store")).with("ottla.backup.interval.ms=5000"));
        List<KeyedLoad> loads = new ArrayList<>();
        List<KeyedClient> clients = new ArrayList<>();
        for (Cluster cluster : clusters) {
            String topic = cluster.start().clients().create(Clients.topic("keyed", KeyedLoad.PARTITIONS, 1));
            KeyedClient client = new KeyedClient(run, program, cluster.clients().bootstrap(), topic);
            clients.add(client);
            loads.add(new KeyedLoad(run, cluster.broker(), client, "keyed"));
        }
        KeyedLoad.measureAtUsualRate(run, loads);
        for (int index = 0; index < clusters.size(); index++) {
            clients.get(index).close();
            clusters.get(index).close();
        }
    }

    private static Cluster withBackup(Run run, String product, Path store) throws IOException {
        return run.cluster(product, 1, ON, "remote.log.storage.system.enable=true", "ottla.tier.url=" + store.toUri());
    }

    private static void restore(Run run) throws Exception {
        int mebibytes = run.size(1024, 16);
        Path store = run.work("restored-store");
        String lost;
        try (Cluster cluster = withBackup(run, Run.OTTLA, store).startParts();
                Admin admin = cluster.clients().admin();
                KafkaProducer<byte[], byte[]> producer =
                        cluster.clients().producer("linger.ms=5", "batch.size=65536")) {
            String topic = cluster.clients().create(Clients.topic("saved", KeyedLoad.PARTITIONS, 1));
            byte[] value = new byte[1024];
            new Random(1).nextBytes(value);
            for (long record = 0; record < 1024L * mebibytes; record++) {
                producer.send(new ProducerRecord<>(topic, value));
            }
            producer.flush();
            job(cluster, "flushes?execute=true");
            lost = admin.describeCluster().clusterId().get();
        }
        for (int round = 0; round < run.rounds(3); round++) {
            try (Cluster cluster = withBackup(run, Run.OTTLA, store)
                    .with("ottla.backup.enable=false")
                    .startParts()) {
                Machine.sync();
                long start = System.nanoTime();
                job(cluster, "restores?execute=true&from=" + lost);
                run.recorder(Run.OTTLA, "restore").add("restore_ms", TimeLimit.msSince(start));
            }
        }
    }

    private static void job(Cluster cluster, String path) throws Exception {
        HttpRequest begin = HttpRequest.newBuilder(cluster.http(1).resolve("/tier/" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        String id = Cluster.HTTP
                .send(begin, HttpResponse.BodyHandlers.ofString())
                .body()
                .split("\"", -1)[3];
        TimeLimit.await(path, () -> {
            String report = Cluster.awaitHttp(cluster.http(1).resolve("/tier/jobs/" + id));
            if (report.contains("\"failed\":true")) {
                throw new IllegalStateException(path + " has failed: " + report);
            }
            return report.contains("\"finished\":true");
        });
    }
}
