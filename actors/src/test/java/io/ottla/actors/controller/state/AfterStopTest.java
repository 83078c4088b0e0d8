package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.metadata.Stops;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Safety rule D1, for folders that start as they are. */
class AfterStopTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private final MetadataImage running =
            noted(Clusters.with(Clusters.atLevel(Clusters.of(3), 6), "orders", 3, List.of(List.of(1, 2, 3))), NOW);

    private static MetadataImage noted(MetadataImage image, Instant now) {
        return MetadataReplay.replay(image, AfterStop.running(image, now));
    }

    private static MetadataImage started(MetadataImage image, Instant now) {
        return MetadataReplay.replay(image, AfterStop.skips(image, now, Optional.of(now)));
    }

    private static int epoch(MetadataImage image) {
        return image.topics().topic("orders").orElseThrow().partitions().get(0).leaderEpoch();
    }

    @Test
    void aLaterStartFromTheSameFoldersBeginsAboveAnEarlierOne() {
        Random random = new Random(1);
        for (int round = 0; round < 1_000; round++) {
            Instant first = NOW.plusSeconds(301 + random.nextInt(10_000_000));
            int between = 1 + random.nextInt(random.nextBoolean() ? 100 : 10_000_000);
            MetadataImage earlier = started(running, first);
            MetadataImage later = started(running, first.plusSeconds(between));

            assertThat(later.nextProducerId() - earlier.nextProducerId()).isEqualTo(10_000L * between);
            assertThat(epoch(later) - epoch(earlier)).isEqualTo(between);
            assertThat(Stops.of(later).longSeconds() - Stops.of(earlier).longSeconds())
                    .isEqualTo(between);
        }
    }

    @Test
    void aShortStopAfterALongRunSkipsNoSchemaIdAndFencesNobody() {
        Instant later = NOW.plus(Duration.ofDays(100));
        MetadataImage after = started(noted(running, later), later.plusSeconds(120));

        assertThat(Stops.of(after).longSeconds()).isZero();
        assertThat(Recoveries.skippedSchemaIds(after)).isZero();
        assertThat(Recoveries.of(after).firstProducerId()).isZero();
        assertThat(epoch(after) - epoch(running)).isEqualTo(121);
    }

    @Test
    void aTakeoverInARunningClusterSkipsNothing() {
        assertThat(AfterStop.skips(running, NOW.plusSeconds(70), Optional.empty()))
                .isEmpty();
        assertThat(AfterStop.skips(running, NOW.plusSeconds(70), Optional.of(NOW.minusSeconds(1))))
                .isEmpty();
        assertThat(AfterStop.running(running, NOW.plusSeconds(59))).isEmpty();
    }

    @Test
    void manyStartsAndWrongClocksExhaustNothing() {
        MetadataImage image = running;
        Instant time = NOW;
        for (int start = 0; start < 100_000; start++) {
            time = time.plusSeconds(start % 100 == 0 ? 50_000 : 90);
            image = started(image, time);
        }
        assertThat(epoch(image)).isLessThan(100_000_000);
        for (int start = 0; start < 1_000; start++) {
            image = started(image, start % 2 == 0 ? Instant.ofEpochSecond(1) : Instant.parse("2999-01-01T00:00:00Z"));
        }
        assertThat(epoch(image)).isBetween(0, Integer.MAX_VALUE / 2);
        assertThat(Stops.of(image).longSeconds()).isBetween(0, Integer.MAX_VALUE / 2);
        assertThat(image.nextProducerId()).isLessThan(1L << 50);
    }

    @Test
    void eachLossOfTheRegistrysTopicSkipsItsIds() {
        MetadataImage once = MetadataReplay.replay(running, Recoveries.withoutSchemas(running));
        MetadataImage twice = MetadataReplay.replay(once, Recoveries.withoutSchemas(once));

        assertThat(Recoveries.skippedSchemaIds(once)).isGreaterThan(Recoveries.secondsAt(NOW));
        assertThat(Recoveries.skippedSchemaIds(twice) - Recoveries.skippedSchemaIds(once))
                .isEqualTo(1_000_000);
    }
}
