package io.ottla.tier.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StoreHistoryTest {
    @Test
    void theNextVersionMayBeAForgottenCommitOnlyAfterASkipOfEpochs() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            int version = random.nextInt(3);
            int committedIn = version == 0 ? 0 : random.nextInt(1_000_000);
            TierPointer tier = version == 0 ? TierPointer.NONE : committed(version, committedIn);
            int ofBackup = committedIn + random.nextInt(3);
            int skip = 100_000 + random.nextInt(3);
            // The lost history may itself have begun with a return to this backup.
            int writtenIn = ofBackup + (random.nextBoolean() ? skip - 1 : random.nextInt(3));
            int elected = ofBackup + 3 + random.nextInt(65_536);

            assertThat(StoreHistory.mayBeForgotten(tier, ofBackup + skip, version + 1, writtenIn))
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(StoreHistory.mayBeForgotten(tier, ofBackup + skip, version, writtenIn))
                    .as("seed %d: not newer", seed)
                    .isFalse();
            assertThat(StoreHistory.mayBeForgotten(tier, ofBackup + skip, version + 1, ofBackup + skip))
                    .as("seed %d: a round under way", seed)
                    .isFalse();
            assertThat(StoreHistory.mayBeForgotten(tier, elected, version + 1, ofBackup))
                    .as("seed %d: a deposed leader", seed)
                    .isFalse();
        }
    }

    private static TierPointer committed(long version, int epoch) {
        ManifestName name = new ManifestName(Keys.manifest("cluster/topic/0", new Stamp(version, epoch, 1)), 0, 0, 0);
        return new TierPointer(version, 0, Optional.of(name), 0, 10, epoch, TierTotals.NONE, Optional.empty(), 10);
    }
}
