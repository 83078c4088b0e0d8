package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.state.liveness.ClockBook;
import io.ottla.actors.health.PeerWarnings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.time.ClusterClock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** One wrong clock lets nothing expire (safety rule R12). */
class WrongClockTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long YEAR_MS = 365 * 86_400_000L;

    private final ClockBook book = new ClockBook();
    private long ownMs = NOW_MS;
    private long steadyMs = 5;
    private final InstantSource own = () -> Instant.ofEpochMilli(ownMs);
    private final ClusterClock clock = new ClusterClock(own.withZone(ZoneOffset.UTC), () -> steadyMs);

    @Test
    void oneNodeDoesNotSpeakForSeveral() {
        book.heard(new UUID(0, 1), NOW_MS + YEAR_MS, 0);

        assertThat(book.timeMs(3, 0)).isEmpty();
        assertThat(book.timeMs(1, 0)).contains(NOW_MS + YEAR_MS);
    }

    @Test
    void theClustersTimeIsOneThatMostNodesHaveReached() {
        book.heard(new UUID(0, 1), NOW_MS + YEAR_MS, 0);
        book.heard(new UUID(0, 2), NOW_MS, 0);
        assertThat(book.timeMs(3, 7)).contains(NOW_MS + 7);

        book.heard(new UUID(0, 3), NOW_MS - YEAR_MS, 0);
        assertThat(book.timeMs(3, 7)).contains(NOW_MS + 7);

        book.retain(List.of(new UUID(0, 1)));
        assertThat(book.timeMs(3, 7)).isEmpty();
    }

    @Test
    void aClockThatIsBehindStampsByTheClustersTime() {
        clock.heard(NOW_MS - YEAR_MS);
        assertThat(clock.forStamps().millis()).isEqualTo(NOW_MS);

        clock.heard(NOW_MS);
        ownMs -= YEAR_MS;

        assertThat(clock.forStamps().millis()).isEqualTo(NOW_MS - 60_000);
    }

    @Test
    void aWrongClockIsWarnedOfUntilItIsSet() {
        List<String> reasons = new ArrayList<>();
        PeerWarnings warnings = new PeerWarnings(Map::of, new MetadataCache(), clock);

        for (long behindMs : List.of(59_000L, 7_200_000L, 45_000L, 1_000L)) {
            clock.heard(NOW_MS + behindMs);
            warnings.look(0, finding -> reasons.add(finding.reason()));
        }

        assertThat(reasons)
                .containsExactly("it is 7200 s behind that of most nodes", "it is 45 s behind that of most nodes");
    }

    @Test
    void aJumpOfTheOwnClockCountsOnlyWhenTheClusterFollows() {
        clock.heard(NOW_MS - 100);
        assertThat(clock.millis()).isEqualTo(NOW_MS);

        ownMs += YEAR_MS;
        steadyMs += 100;
        assertThat(clock.millis()).isEqualTo(NOW_MS + 60_000);

        clock.heard(ownMs);
        assertThat(clock.millis()).isEqualTo(ownMs);
    }
}
