package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Creates topics of 100 partitions, and writes a record to each partition. */
public final class NewPartitions {
    private static final int PER_TOPIC = 100;

    private NewPartitions() {}

    /** Round 0 is the warm-up. */
    public static void measure(Run run) throws Exception {
        Map<String, Clients> clients = new HashMap<>();
        for (String product : run.writingBrokers(1)) {
            clients.put(
                    product, run.cluster(product, 1, Cluster.SAMPLING).start().clients());
        }
        int topics = Math.max(1, run.size(1_000, 100) / PER_TOPIC);
        for (int round = 0; round <= run.rounds(3); round++) {
            for (String product : run.writingBrokers(round)) {
                // The last round's logs are deleted in the background.
                Machine.awaitQuiet(Duration.ofSeconds(run.isSmoke() ? 0 : 15));
                String prefix = "many-" + round + "-";
                Map<String, Double> times = round(
                        clients.get(product),
                        IntStream.range(0, topics)
                                .mapToObj(number -> prefix + number)
                                .toList());
                if (round > 0) {
                    times.forEach(run.recorder(product, "create")::add);
                }
            }
        }
    }

    private static Map<String, Double> round(Clients clients, List<String> topics) throws Exception {
        Map<String, Double> times = new LinkedHashMap<>();
        try (Admin admin = clients.admin()) {
            admin.describeCluster().nodes().get();
            long start = System.nanoTime();
            admin.createTopics(topics.stream()
                            .map(name -> Clients.topic(name, PER_TOPIC, 1))
                            .toList())
                    .all()
                    .get();
            times.put("create_call_ms", TimeLimit.msSince(start));
            Clients.awaitInSync(admin, topics);
            double leadersMs = TimeLimit.msSince(start);
            double recordsMs = writeToEach(clients, topics);
            times.put("all_leaders_ms", leadersMs);
            times.put("first_record_in_each_ms", recordsMs);
            times.put("leaders_and_records_ms", leadersMs + recordsMs);

            start = System.nanoTime();
            admin.deleteTopics(topics).all().get();
            TimeLimit.await(
                    "deleted topics",
                    () -> Collections.disjoint(admin.listTopics().names().get(), topics));
            times.put("delete_all_ms", TimeLimit.msSince(start));
        }
        return times;
    }

    private static double writeToEach(Clients clients, List<String> topics) throws Exception {
        byte[] value = new byte[1024];
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer =
                clients.producer("linger.ms=5", "batch.size=65536", "buffer.memory=134217728")) {
            long start = System.nanoTime();
            for (String topic : topics) {
                for (int partition = 0; partition < PER_TOPIC; partition++) {
                    sent.add(producer.send(new ProducerRecord<>(topic, partition, null, value)));
                }
            }
            producer.flush();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
            return TimeLimit.msSince(start);
        }
    }
}
