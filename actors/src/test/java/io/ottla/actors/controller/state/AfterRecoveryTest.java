package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.Recoveries;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Safety rule D1. */
class AfterRecoveryTest {
    private static final long EPOCH = 7;
    private static final long RECOVERED = EPOCH + WriterId.RECOVERY_STEP;
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    private final ControllerDecisions decisions =
            new ControllerDecisions(new ControllerDefaults(1, 3, 100), new Random(1));
    private final MetadataImage image = MetadataReplay.replay(
            Clusters.with(Clusters.of(5), "orders", 3, List.of(List.of(1, 2, 3), List.of(4, 1, 2), List.of(1, 4, 2))),
            List.of(new MetadataEvent.ControllerElected(1, EPOCH), new MetadataEvent.ProducerIdsAllocated(5_000)));

    static LongStream seeds() {
        return LongStream.range(0, 50);
    }

    @Test
    void anOrdinaryTakeoverSkipsNothing() {
        assertThat(decisions.recovered(image, EPOCH + 1, Set.of(3), NOW)).isEmpty();
        assertThat(decisions.recovered(image, RECOVERED - 1, Set.of(3), NOW)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachRestoreOfABackupBeginsAboveWhatTheOneBeforeHasGivenOut(long seed) {
        Random random = new Random(seed);
        Instant time = NOW;
        MetadataImage backup = image;
        for (int earlier = random.nextInt(4); earlier > 0; earlier--) {
            backup = recovered(backup, time);
            time = time.plusSeconds(random.nextInt(random.nextBoolean() ? 100 : 100_000_000));
        }

        MetadataImage first = recovered(backup, time);
        int seconds = 1 + random.nextInt(random.nextBoolean() ? 100 : 10_000_000);
        MetadataImage second = recovered(backup, time.plusSeconds(seconds));

        assertThat(first.nextProducerId() - backup.nextProducerId()).isGreaterThanOrEqualTo(1_000_000_000);
        assertThat(Recoveries.of(first).firstProducerId()).isEqualTo(first.nextProducerId());
        assertThat(epoch(first) - epoch(backup)).isGreaterThanOrEqualTo(100_000);
        assertThat(schemaIds(first) - schemaIds(backup)).isGreaterThanOrEqualTo(1_000_000);
        assertThat(second.nextProducerId() - first.nextProducerId()).isGreaterThanOrEqualTo(10_000L * seconds);
        assertThat(epoch(second) - epoch(first)).isGreaterThanOrEqualTo(seconds);
        assertThat(schemaIds(second) - schemaIds(first)).isGreaterThanOrEqualTo(seconds);
    }

    @Test
    void wrongClocksNeitherUndoASkipNorUseUpTheEpochs() {
        MetadataImage after = image;
        for (Instant time : List.of(
                Instant.EPOCH, Instant.parse("2999-01-01T00:00:00Z"), NOW, Instant.parse("3999-01-01T00:00:00Z"))) {
            MetadataImage next = recovered(after, time);
            assertThat(epoch(next)).isGreaterThanOrEqualTo(epoch(after) + 100_000);
            assertThat(schemaIds(next)).isGreaterThan(schemaIds(after));
            after = next;
        }
        assertThat(epoch(after)).isLessThan(Integer.MAX_VALUE / 2);
    }

    @Test
    void theSurvivorsLeadAlthoughTheLostNodesNeverAnswer() {
        MetadataImage after = recovered(image, NOW);
        for (int survivor : List.of(3, 4)) {
            long cleanEpoch = after.brokers().get(survivor).epoch();
            after = Clusters.restarted(
                    Clusters.fenced(after, survivor),
                    survivor,
                    List.of(),
                    cleanEpoch,
                    Optional.empty(),
                    Optional.empty());
            after = Clusters.unfenced(after, survivor);
        }

        assertThat(Clusters.topic(after, "orders").partitions())
                .extracting(partition -> partition.leader())
                .containsExactly(3, 4, 4);
    }

    private MetadataImage recovered(MetadataImage before, Instant now) {
        return MetadataReplay.replay(before, decisions.recovered(before, RECOVERED, Set.of(3), now));
    }

    private static int epoch(MetadataImage image) {
        return Clusters.partition(image, "orders", 0).leaderEpoch();
    }

    private static int schemaIds(MetadataImage image) {
        return Recoveries.skippedSchemaIds(image);
    }
}
