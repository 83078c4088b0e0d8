package io.ottla.actors.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.state.LinkedCluster;
import io.ottla.actors.mirror.LinkDescriptions;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.storage.config.LogConfig;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new mirror that has copied offset 0 of a source that ends at 100 (safety rule L3). */
class FirstCopyTest {
    private final LinkedCluster controller = LinkedCluster.withFirstCopy();
    private final Site site = new Site(controller, LogConfig.builder().build(), BrokenRule.NONE);

    @BeforeEach
    void copyOneRecord() {
        settle();
        answer(batch(0, 100));
    }

    @Test
    void skipsAndCountsWhatHasExpiredUntilItHasCaughtUp() {
        controller.moveLeader();
        settle();
        answer(new SourceAnswer.OutOfRange(50, 100));
        answer(batch(50, 100));
        answer(new SourceAnswer.OutOfRange(99, 100));
        answer(batch(99, 100));
        assertThat(state()).isEqualTo("MIRRORING");
        assertThat(controller.mirror().partition(0).lostRecords()).isEqualTo(49 + 48);

        answer(new SourceAnswer.OutOfRange(150, 200));

        assertThat(state()).isEqualTo("GAP");
    }

    @Test
    void aMirrorWithItsOwnRetentionNeverSkipsByItself() {
        answer(new SourceAnswer.OutOfRange(50, 100, true));

        assertThat(state()).isEqualTo("GAP");
        assertThat(site.leader().view().logEndOffset()).isEqualTo(1);
    }

    @Test
    void aFirstCopyTruncatesNothingByItself() {
        answer(new SourceAnswer.OutOfRange(0, 0));

        assertThat(state()).isEqualTo("DIVERGED");
    }

    @Test
    void aKeeperAcceptsOnlyAGapThatTheSourcesGroupsHavePassed() {
        answer(batch(1, 2));
        answer(new SourceAnswer.OutOfRange(50, 100));

        controller.command("accept", "only=passed", "0.passed.offset=49");
        assertThat(state()).isEqualTo("GAP");
        controller.command("accept", "only=passed", "0.passed.offset=50");
        assertThat(controller.mirror().partition(0).lostRecords()).isEqualTo(48);
    }

    @Test
    void aKeeperAcceptsNoTruncation() {
        answer(new SourceAnswer.OutOfRange(0, 0));

        controller.command("accept", "only=passed", "0.passed.offset=50");

        assertThat(state()).isEqualTo("DIVERGED");
    }

    private String state() {
        return LinkDescriptions.state(controller.mirror(), 0);
    }

    private static SourceAnswer batch(long offset, long sourceEnd) {
        SimpleRecord record = new SimpleRecord(MemoryLog.NOW, new byte[1], new byte[1]);
        return new SourceAnswer.Batches(
                MemoryRecords.withRecords(offset, Compression.NONE, 1, record), 0, sourceEnd, 1);
    }

    private void answer(SourceAnswer answer) {
        assertThat(site.fetch()).isPresent();
        site.answer(answer, false);
        settle();
    }

    private void settle() {
        for (int round = 0; round < 8; round++) {
            site.run();
        }
    }
}
