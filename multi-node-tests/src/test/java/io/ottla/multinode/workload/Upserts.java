package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;

/**
 * Values and deletions of keys in a compacted topic. In the end every replica has the last write of each key, and most of the rest is
 * gone. Old keys are left alone after a while, so that no later write hides a lost value or a lost deletion.
 */
public final class Upserts implements Load, SteadyWriter.Source {
    private static final int KEYS_IN_USE = 1_000;
    private static final int WRITES_PER_NEW_KEY = 50;
    private static final int EVERY_NTH_IS_A_DELETION = 7;
    private static final Map<String, String> CONFIGS = Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "262144",
            "min.cleanable.dirty.ratio", "0.2",
            "delete.retention.ms", "5000");

    private final ClusterOfProcesses cluster;
    private final String topic;
    private final Map<String, Long> newest = new ConcurrentHashMap<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final SteadyWriter writer;

    /** Creates the topic, and starts the writer. */
    public Upserts(ClusterOfProcesses cluster, String topic, Workload.Traffic traffic) {
        this.cluster = cluster;
        this.topic = topic;
        writer = SteadyWriter.start(traffic, topic, CONFIGS, this);
    }

    @Override
    public ProducerRecord<String, String> record(long number) {
        return new ProducerRecord<>(topic, 0, key(number), value(number).orElse(null));
    }

    @Override
    public void acknowledged(long number, long offset) {
        newest.merge(key(number), number, Math::max);
        acknowledged.incrementAndGet();
    }

    @Override
    public Map<Client, Long> progress() {
        writer.assertNoFailure();
        return Map.of(new Client(Work.RECORDS, "the writer of " + topic), acknowledged.get());
    }

    @Override
    public void beforeFault() {}

    /** Ends the writing, and holds the leader's answers and every replica's files against what was acknowledged. */
    @Override
    public void finish() {
        long sent = writer.finish();
        Map<String, String> expected = new HashMap<>();
        newest.forEach((key, number) -> put(expected, key, value(number)));

        List<ConsumerRecord<String, String>> records = JavaClients.readAll(cluster.bootstrap(), topic);
        Map<String, String> found = new HashMap<>();
        records.forEach(record -> put(found, record.key(), Optional.ofNullable(record.value())));
        assertThat(found).isEqualTo(expected);
        if (sent > 20L * KEYS_IN_USE) {
            assertThat((long) records.size())
                    .as("records that compaction has left")
                    .isLessThan(sent * 3 / 4);
        }
        // Compaction may replace a file while it is read.
        await().atMost(ClusterOfProcesses.WITHIN).ignoreExceptions().untilAsserted(() -> {
            for (int node : cluster.holders(topic)) {
                Path folder = cluster.node(node)
                        .folderOf(new TopicPartition(topic, 0))
                        .orElseThrow();
                assertThat(tableIn(folder)).as("the replica in %s", folder).isEqualTo(expected);
            }
        });
    }

    private static Map<String, String> tableIn(Path folder) throws IOException {
        Map<String, String> table = new HashMap<>();
        for (Path segment : Folders.files(folder).stream()
                .filter(file ->
                        folder.equals(file.getParent()) && file.toString().endsWith(".log"))
                .sorted()
                .toList()) {
            try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
                records.records()
                        .forEach(record -> put(
                                table,
                                StandardCharsets.UTF_8.decode(record.key()).toString(),
                                Optional.ofNullable(record.value())
                                        .map(StandardCharsets.UTF_8::decode)
                                        .map(String::valueOf)));
            }
        }
        return table;
    }

    private static void put(Map<String, String> table, String key, Optional<String> value) {
        value.ifPresentOrElse(present -> table.put(key, present), () -> table.remove(key));
    }

    private static String key(long number) {
        // A prime step, so that what happens to a key is no matter of its number.
        return "key-" + (number / WRITES_PER_NEW_KEY + number * 7_919 % KEYS_IN_USE);
    }

    /** Empty for a deletion. */
    private static Optional<String> value(long number) {
        return number % EVERY_NTH_IS_A_DELETION == 0 ? Optional.empty() : Optional.of(number + "-" + "v".repeat(200));
    }

    @Override
    public void close() {
        writer.abandon();
    }

    @Override
    public String toString() {
        return "compacted: " + acknowledged + " records of " + newest.size() + " keys";
    }
}
