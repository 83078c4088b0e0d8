package io.ottla.integration.schedule;

import static io.ottla.integration.schedule.ScheduleSite.LIMIT;
import static io.ottla.integration.schedule.ScheduleSite.scheduled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.limits.conventions.ScheduledTopic;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scheduled records while nodes die (G8). */
@Tag("faults")
@Tag("part:queues")
class ScheduleFaultsTest {
    private static final int RECORDS = Boolean.getBoolean("ottla.long") ? 1_000_000 : 60_000;

    private static ScheduleSite site;

    @BeforeAll
    static void start() throws Exception {
        site = ScheduleSite.of(SmallClusters.builder().brokers(3));
        site.create(new NewTopic("mails", 3, (short) 3));
        site.run(1, 0, "produce mails --delay 300d", "next year\n");
    }

    @AfterEach
    void startAll() {
        site.cluster().startAll();
        await().atMost(LIMIT)
                .until(() -> site
                        .admin()
                        .describeTopics(List.of(ScheduledTopic.NAME, "__transaction_state"))
                        .allTopicNames()
                        .get()
                        .values()
                        .stream()
                        .allMatch(topic -> topic.partitions().getFirst().isr().size() == 3));
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @Test
    void recordsOfOneSecondComeOnceThoughTheirLeaderDiesAmidThem() throws Exception {
        site.create(new NewTopic("flood", 3, (short) 3));
        // The transaction makes all of them due at one moment, however long the writing takes.
        try (Producer<String, String> producer = site.producer(
                Map.of("transactional.id", "flood", "transaction.timeout.ms", 600_000, "batch.size", 256 << 10))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int number = 0; number < RECORDS; number++) {
                producer.send(scheduled(
                        "flood", "key " + number % 100, String.valueOf(number), "delay.ms=0", "id=" + number));
            }
            producer.commitTransaction();
        }
        int leader = site.leader();
        site.cluster().awaitRecords("flood", 1);

        site.cluster().killBroker(leader);

        BitSet seen = new BitSet();
        site.read("flood", RECORDS, record -> {
            int number = Integer.parseInt(record.value());
            assertThat(seen.get(number)).as("%d has come before", number).isFalse();
            seen.set(number);
        });
        assertThat(seen.cardinality()).isEqualTo(RECORDS);
        int other = leader % 3 + 1;
        site.awaitPending(other, "flood", 0);
        AtomicInteger committed = new AtomicInteger();
        site.read("flood", RECORDS, _ -> committed.incrementAndGet());
        assertThat(committed).hasValue(RECORDS);
        site.awaitPending(other, "mails", 1);
    }

    @Test
    void anOfflinePartitionKeepsItsRecordsInOrderAndHoldsUpNoOther() throws Exception {
        int leader = site.leader();
        int victim = leader % 3 + 1;
        site.create(new NewTopic("lonely", Map.of(0, List.of(victim), 1, List.of(leader))));
        site.cluster().killBroker(victim);
        try (Producer<String, String> producer = site.producer(Map.of())) {
            await().atMost(LIMIT)
                    .until(() -> site.admin().describeCluster().nodes().get().size() == 2);
            for (int number = 0; number < 6; number++) {
                producer.send(scheduled("lonely", null, "job " + number, "delay.ms=0", "partition=" + number % 2))
                        .get();
            }
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(site.json(leader, "GET /scheduled?topic=lonely", "")
                                .path("records"))
                        .hasSize(3)
                        .allMatch(one -> one.path("problem").asText().contains("lonely-0")));

        site.cluster().startBroker(victim);

        assertThat(site.values("lonely", 6)).hasSize(6).containsSubsequence("job 0", "job 2", "job 4");
    }
}
