package io.ottla.actors.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The log is that of node 2, which is not in sync. */
class LogDecisionsTest {
    private static final LogConfig TABLE =
            LogConfig.builder().cleanupPolicy(Set.of(CleanupPolicy.COMPACT)).build();
    private static final long OLD_MS = TABLE.deleteRetentionMs() + 1;

    private final LogDecisions decisions = new LogDecisions(2);

    @Test
    void theAgeCountsAsItWasAtTheFirstDecisionWithALeader() {
        decisions.decided(ledBy(PartitionImage.NO_LEADER), () -> 0, 1);
        decisions.decided(ledBy(1), () -> OLD_MS, 1);
        decisions.decided(ledBy(1), () -> 0, 1);
        assertThat(decisions.isOutdated(ledBy(1), TABLE)).isTrue();

        decisions.forgetAge();
        decisions.decided(ledBy(1), () -> OLD_MS, 1);
        assertThat(decisions.isOutdated(ledBy(1), TABLE)).isFalse();
    }

    @Test
    void onlyALogThatWasCountedOnGetsTheOrderToBeCopied() {
        decisions.decided(ledBy(1, 2), () -> 0, 1);
        assertThat(decisions.isCopyOrdered()).isFalse();

        decisions.decided(ledBy(1), () -> 0, 1);
        decisions.decided(ledBy(1, 2), () -> 0, 1);
        assertThat(decisions.isCopyOrdered()).isTrue();
    }

    @Test
    void aLeaderThatHasNotShownAllRecordsGivesNoOrder() {
        decisions.decided(ledBy(1), () -> 0, 3);
        decisions.decided(ledBy(1, 2), () -> 0, 3);
        assertThat(decisions.isCopyOrdered()).isFalse();
    }

    private static PartitionImage ledBy(int leader, Integer... emptied) {
        List<Integer> none = List.of();
        return new PartitionImage(
                0,
                List.of(1, 2, 3),
                List.of(1, 3),
                none,
                -1,
                none,
                none,
                leader,
                1,
                1,
                List.of(emptied),
                0,
                Optional.empty(),
                false,
                none,
                0,
                List.of());
    }
}
