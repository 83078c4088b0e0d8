package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dead letters and old jobs of a queue that comes back from the backup, where its topics get new ids. */
@Tag("system")
@Tag("part:queues")
class RestoredQueueTest {
    private static final int JOBS = 12_000;
    private static final String RETENTION_BY = "ottla.retention.by";

    @TempDir
    Path store;

    @Test
    void lettersKeepTheirStateAndJobsOutlastTheDefaultRetention() throws Exception {
        String restore;
        try (BackupSite lost = BackupSite.of(BackupSite.nodes(store).set("log.initial.task.delay.ms", "3600000"))) {
            restore = lost.restore();
            lost.create("mails", 2, Map.of());
            try (Producer<String, String> producer = lost.producer(Map.of())) {
                producer.send(new ProducerRecord<>("mails", 0, "spam", "dismissed"));
                producer.send(new ProducerRecord<>("mails", 0, "again", "sent"));
                producer.send(new ProducerRecord<>("mails", 0, "again", "fails twice"));
                IntStream.range(0, JOBS)
                        .forEach(number ->
                                producer.send(new ProducerRecord<>("mails", number % 2, "c" + number, "m" + number)));
            }
            work(lost, JOBS + 3, _ -> false);
            awaitOpen(lost, "12,003 open");
            redrive(lost, "--key spam --dismiss --execute");
            redrive(lost, "--key again --execute");
            work(lost, 2, "sent"::equals);
            awaitOpen(lost, "12,001 open");
            lost.deleteBefore("mails", 100);
            lost.create("backlog", 1, Map.of(RETENTION_BY, "timestamp"));
            lost.create("limited", 1, Map.of(RETENTION_BY, "timestamp", "retention.ms", "86400000"));
            sendOld(lost, "backlog");
            startAt(lost, "backlog", 0);
            startAt(lost, "limited", 0);
            lost.tier(0, "flush");
        }
        try (BackupSite fresh = BackupSite.of(BackupSite.nodes(store)
                .set("log.initial.task.delay.ms", "0")
                .set("log.retention.check.interval.ms", "20"))) {
            assertThat(fresh.tier(0, restore)).contains("topic backlog: its queues have their offsets");

            assertThat(redrive(fresh, "")).contains("Would redrive 12001 of 12,001 open");
            CompletableFuture<String> operator =
                    CompletableFuture.supplyAsync(() -> redrive(fresh, "--execute"), Thread.ofPlatform()::start);
            List<String> delivered = work(fresh, JOBS + 1, _ -> true);

            assertThat(operator.get()).contains("Redrove 12001 of");
            assertThat(delivered)
                    .doesNotHaveDuplicates()
                    .contains("fails twice", "m0", "m11999")
                    .doesNotContain("sent", "dismissed");
            assertThat(redrive(fresh, "")).contains("no open dead letters");

            // The second expiry proves that a whole check has passed since.
            for (long end = 1; end <= 2; end++) {
                sendOld(fresh, "limited");
                awaitLogStart(fresh, "limited", end);
            }
            assertThat(logStart(fresh, "backlog")).isZero();
            startAt(fresh, "backlog", 1);
            awaitLogStart(fresh, "backlog", 1);
        }
    }

    private static void startAt(BackupSite site, String topic, long offset) throws Exception {
        site.admin()
                .alterShareGroupOffsets("slow", Map.of(new TopicPartition(topic, 0), offset))
                .all()
                .get();
    }

    private static void sendOld(BackupSite site, String topic) throws Exception {
        long eightDaysAgo = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
        try (Producer<String, String> producer = site.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, 0, eightDaysAgo, "old", "job"))
                    .get();
        }
    }

    private static void awaitLogStart(BackupSite site, String topic, long offset) {
        await().atMost(PATIENCE).until(() -> logStart(site, topic) == offset);
    }

    private static long logStart(BackupSite site, String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return site.admin()
                .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void awaitOpen(BackupSite site, String letters) {
        await().atMost(PATIENCE).until(() -> redrive(site, "").contains(letters));
    }

    private static String redrive(BackupSite site, String options) {
        Ran ran = Ran.command(
                ("group redrive mailers --bootstrap " + site.cluster().bootstrapServers() + " " + options).strip(), "");
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.output();
    }

    /** Takes so many jobs, and rejects those that do not succeed. Returns their values. */
    private static List<String> work(BackupSite site, int jobs, Predicate<String> succeeds) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", site.cluster().bootstrapServers(),
                "group.id", "mailers",
                "share.acknowledgement.mode", "explicit");
        List<String> taken = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("mails"));
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        for (ConsumerRecord<String, String> job : consumer.poll(Duration.ofMillis(100))) {
                            taken.add(job.value());
                            consumer.acknowledge(
                                    job, succeeds.test(job.value()) ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
                        }
                        consumer.commitSync();
                        return taken.size() >= jobs;
                    });
        }
        return taken;
    }
}
