package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.workload.HttpQueue;
import java.time.Duration;

/** What happens to the workers of a queue. No healthy job may be dropped or left held (safety rule G5). */
final class QueueActs {
    private static final int DELAYS_OF_A_PARTITION = 10_000;
    private static final int PARTITIONS = 5;

    private QueueActs() {}

    /** The workers' database is down, so they delay every job that they get. A node crashes meanwhile. */
    static void delayJobs(Scene scene, int victim) {
        int jobs = PARTITIONS * (DELAYS_OF_A_PARTITION + 1_000);
        try (HttpQueue queue =
                new HttpQueue(scene.cluster(), "delayed-" + scene.round().number(), PARTITIONS, jobs, 5)) {
            scene.note("delay jobs");
            JsonNode full = queue.delayUntil(
                    Duration.ofMinutes(2),
                    counts -> counts.path("held_back").asInt()
                            == counts.path("waiting").asInt(-1));
            assertThat(full.path("delayed").asInt())
                    .as("%s", full)
                    .isGreaterThanOrEqualTo(PARTITIONS * DELAYS_OF_A_PARTITION);
            assertThat(full.path("held_back").asInt()).as("%s", full).isPositive();

            scene.kill(victim);
            scene.start(victim);
            scene.note("work the jobs off");
            queue.acceptAll();
            queue.assertAllDone();
        }
    }

    /** Workers with long leases are replaced every two seconds. Each drains its stream, and gives back what it has not begun. */
    static void replaceWorkers(Scene scene, int unusedVictim) {
        try (HttpQueue queue =
                new HttpQueue(scene.cluster(), "deployed-" + scene.round().number(), 3, 5_000, 2)) {
            int givenBack = 0;
            for (int version = 1; version <= 10; version++) {
                scene.note("deploy workers of version " + version);
                givenBack += queue.runOneVersion(Duration.ofSeconds(2));
            }
            assertThat(givenBack).as("jobs that were given back").isPositive();
            queue.acceptAll();
            queue.assertAllDone();
            assertThat(queue.highestDeliveryCount()).isOne();
        }
    }
}
