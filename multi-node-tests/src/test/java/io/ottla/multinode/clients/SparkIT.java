package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Spark counts on offsets, so it meets every gap that markers, aborted records and compaction leave. */
@Tag("system")
@Tag("part:clients")
class SparkIT {
    private static final List<String> JVM = List.of(
            "-Xmx1g", "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED", "--add-opens=java.base/java.nio=ALL-UNNAMED");

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("log.cleaner.backoff.ms", "200"));

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void batchesAndStreamsReadATransactionalAndACompactedTopic() {
        JavaClients.createTopic(NODE.bootstrap(), "payments", 2, Map.of());
        JavaClients.createTopic(
                NODE.bootstrap(),
                "prices",
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0"));
        writePayments();
        writePrices();

        PeerProcess spark = peers.startSource(
                peers.folder("spark"), "spark", JVM, "SparkRead.java", NODE.bootstrap(), "payments,prices");
        assertThatItReadsAll(spark, 3_000 + 1_001);

        writePayments();
        NODE.process().kill9();
        NODE.process().restart();
        spark.restart();
        assertThatItReadsAll(spark, 6_000 + 1_001);
    }

    /** Three of five transactions commit, and an aborted one ends the log. */
    private static void writePayments() {
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            for (boolean commit : List.of(true, false, true, true, false)) {
                producer.beginTransaction();
                for (int i = 0; i < 1_000; i++) {
                    var unused =
                            producer.send(new ProducerRecord<>("payments", "key-" + i, commit ? "paid" : "aborted"));
                }
                producer.flush();
                if (commit) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    /** Each odd record replaces the one before it. A last record a day later seals their segment. */
    private static void writePrices() {
        long nowMs = System.currentTimeMillis();
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            for (int i = 0; i < 2_000; i++) {
                var unused = producer.send(
                        new ProducerRecord<>("prices", 0, nowMs - 86_400_000, "key-" + i / 2, "price-" + i));
            }
            producer.flush();
            JavaClients.get(producer.send(new ProducerRecord<>("prices", 0, nowMs, "last", "price")));
        }
        await().until(() -> JavaClients.readAll(NODE.bootstrap(), "prices").size() == 1_001);
    }

    private static void assertThatItReadsAll(PeerProcess spark, int count) {
        await().atMost(Duration.ofMinutes(5)).until(() -> !spark.isAlive());
        assertThat(spark.log().lines().filter(line -> !line.matches("(batch|stream) .*")))
                .contains("Spark has read all.");
        List<String> expected = Stream.of("payments", "prices")
                .flatMap(topic -> JavaClients.readAll(NODE.bootstrap(), topic).stream())
                .map(record -> record.topic() + " " + record.offset() + " " + record.value())
                .sorted()
                .toList();
        assertThat(expected).hasSize(count).noneMatch(line -> line.endsWith("aborted"));
        for (String way : List.of("batch ", "stream ")) {
            assertThat(spark.log()
                            .lines()
                            .filter(line -> line.startsWith(way))
                            .map(line -> line.substring(way.length()))
                            .sorted()
                            .toList())
                    .as(way)
                    .isEqualTo(expected);
        }
    }
}
