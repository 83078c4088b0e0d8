package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LinkStallsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long LIMIT_MS = 60_000;

    private final LinkStalls stalls = new LinkStalls();

    @Test
    void aMirrorThatIsBehindAndCopiesNothingIsStalledAlthoughItReportsNoTrouble() {
        assertThat(round(0, "MIRRORING", 5, 5)).isEmpty();
        assertThat(round(100_000, "MIRRORING", 9, 5)).isEmpty();
        assertThat(round(160_000, "MIRRORING", 9, 5))
                .containsEntry("topic orders", new Stall(100_000, "orders-0 is behind its source and copies nothing"));
        assertThat(stalls.seconds(170_000)).isEqualTo(70);
        assertThat(round(170_000, "MIRRORING", 9, 6)).isEmpty();
        assertThat(stalls.seconds(170_000)).isZero();
    }

    @Test
    void aFirstCopyThatSkipsAgainAndAgainAndGetsNoNearerIsStalled() {
        Map<String, Stall> found = Map.of();
        for (long minute = 0; minute < 6; minute++) {
            MirrorTopic mirror = new MirrorTopic(
                    "orders",
                    Map.of(
                            "state",
                            "MIRRORING",
                            "partitions",
                            "1",
                            "0.state",
                            "MIRRORING",
                            "0.lost.records",
                            "" + 50 * minute));
            stalls.observe(
                    List.of(mirror),
                    Map.of(ORDERS, 1_000 + 100 * minute),
                    Map.of(ORDERS, 100 * minute),
                    minute * LIMIT_MS);
            found = stalls.update(Map.of(), minute * LIMIT_MS, LIMIT_MS);
        }
        assertThat(found.get("topic orders").reason()).contains("faster than they are copied");
    }

    @Test
    void aPausedMirrorHasNoWork() {
        round(0, "PAUSED", 9, 5);
        assertThat(round(100_000, "PAUSED", 9, 5)).isEmpty();
    }

    @Test
    void aFailoverThatDoesNotEndIsStalled() {
        round(0, "CLOSING", -1, -1);
        assertThat(round(LIMIT_MS, "CLOSING", -1, -1).get("topic orders").reason())
                .contains("failover");
    }

    @Test
    void aMirrorWithoutALeaderIsStalled() {
        round(0, "MIRRORING", -1, -1);
        assertThat(round(LIMIT_MS, "MIRRORING", -1, -1).get("topic orders").reason())
                .contains("no leader");
    }

    @Test
    void aNewKeeperContinuesTheStallsOfTheLast() {
        stalls.inherit(Map.of("topic orders", new Stall(1_000, "earlier"), "groups", new Stall(2_000, "earlier")));
        stalls.observe(List.of(mirror("MIRRORING")), Map.of(ORDERS, 9L), Map.of(ORDERS, 5L), 100_000);
        assertThat(stalls.update(Map.of("groups", "refused"), 100_000, LIMIT_MS).values())
                .extracting(Stall::sinceMs)
                .containsExactlyInAnyOrder(1_000L, 2_000L);
    }

    private Map<String, Stall> round(long nowMs, String state, long written, long copied) {
        stalls.observe(List.of(mirror(state)), Map.of(ORDERS, written), Map.of(ORDERS, copied), nowMs);
        return stalls.update(Map.of(), nowMs, LIMIT_MS);
    }

    private static MirrorTopic mirror(String state) {
        return new MirrorTopic("orders", Map.of("state", state, "partitions", "1", "0.state", state));
    }
}
