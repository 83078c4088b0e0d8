package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.OttlaProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * A share group at level 4 on six jobs. Job 0 is leased and job 3 delayed, both for 12 hours. Its workers have accepted 1, rejected
 * 2 and released 4. Nobody has had 5.
 *
 * @param held job 0, with its receipt
 * @param writtenAtMs a time after the last verdict
 */
record LeaseData(JsonNode held, long writtenAtMs) {
    private static final long LONGEST_MS = Duration.ofHours(12).toMillis();

    static LeaseData write(OttlaProcess node) {
        QueueData.create(node, 1);
        Map<Integer, JsonNode> jobs = QueueData.lease(node, 5);
        QueueData.decide(node, jobs.get(0), "renew?lease_ms=" + LONGEST_MS);
        QueueData.decide(node, jobs.get(1), "accept");
        QueueData.decide(node, jobs.get(2), "reject");
        QueueData.decide(node, jobs.get(3), "release?delay_ms=" + LONGEST_MS);
        QueueData.decide(node, jobs.get(4), "release");
        QueueData.awaitLetters(node, 2);
        return new LeaseData(jobs.get(0), System.currentTimeMillis());
    }

    /** A time at which the lease and the delay still run. */
    Instant soonAfter() {
        return Instant.ofEpochMilli(writtenAtMs).plus(Duration.ofMinutes(10));
    }

    /** Checks that neither the leased nor the delayed job is delivered, and that the lease's receipt still counts. */
    void assertRunning(OttlaProcess node) {
        Map<Integer, JsonNode> jobs = QueueData.lease(node, 2);
        assertThat(deliveries(jobs)).isEqualTo(Map.of(4, 2, 5, 1));
        jobs.values().forEach(job -> QueueData.decide(node, job, "accept"));

        QueueData.decide(node, held, "reject");
        QueueData.awaitLetters(node, 2, 0);
        JsonNode rest = QueueData.ask(node, 6);
        assertThat(rest.get("data")).isEmpty();
        assertThat(rest.get("empty_reason").asText()).isEqualTo("delayed");
    }

    /** Checks that the delayed job comes for its second time, on a node whose clock is past the delay. */
    void assertDelayHasEnded(OttlaProcess node) {
        assertThat(deliveries(QueueData.lease(node, 1))).isEqualTo(Map.of(3, 2));
    }

    private static Map<Integer, Integer> deliveries(Map<Integer, JsonNode> jobs) {
        Map<Integer, Integer> counts = new TreeMap<>();
        jobs.forEach(
                (offset, job) -> counts.put(offset, job.get("delivery_count").asInt()));
        return counts;
    }
}
