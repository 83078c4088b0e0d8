package io.ottla.actors.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.state.LinkedCluster;
import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.actors.mirror.LinkDescriptions;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single answers of a source to a compacted mirror that has copied offsets 0 to 2 of epoch 1. */
class MirrorLeaderTest {
    private static final long TOMBSTONES_MS = 600_000;

    private final LinkedCluster controller = LinkedCluster.withMirror(1);
    private final Site site = new Site(
            controller,
            LogConfig.builder()
                    .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
                    .deleteRetentionMs(TOMBSTONES_MS)
                    .build(),
            BrokenRule.NONE);

    @BeforeEach
    void copyThreeRecords() {
        settle();
        for (long offset = 0; offset < 3; offset++) {
            answer(batch(offset, 1));
        }
        expect("MIRRORING", 3);
    }

    @Test
    void unknownOffsetsDecideNothing() {
        site.answer(new SourceAnswer.OutOfRange(-1, -1), true);
        settle();
        site.answer(new SourceAnswer.Diverging(EpochEndOffset.UNKNOWN), true);
        settle();

        expect("FAILED", 3);
    }

    @Test
    void countsAGapBeforeItSkipsIt() {
        answer(new SourceAnswer.OutOfRange(10, 20));
        expect("GAP", 3);
        controller.command("resume");

        controller.command("accept");
        assertThat(controller.mirror().partition(0).lostRecords()).isEqualTo(7);
        settle();
        answer(batch(10, 1));

        expect("MIRRORING", 11);
    }

    @Test
    void staysDivergedUntilTheLossIsAccepted() {
        answer(new SourceAnswer.Diverging(new EpochEndOffset(1, 2)));
        controller.command("resume");
        settle();
        expect("DIVERGED", 3);
        assertThat(site.fetch()).isEmpty();

        controller.command("accept");
        site.applyMetadata();
        controller.moveLeader();
        settle();
        // The truncated record may have compacted older ones away, so all are copied again.
        expect("ALIGNING", 0);
    }

    @Test
    void cutsOnlyInANewEpoch() {
        int epoch = site.leaderEpoch();

        site.answer(new SourceAnswer.Diverging(new EpochEndOffset(1, 2)), true);
        site.advance(0);
        expect("MIRRORING", 3);
        settle();

        expect("MIRRORING", 0);
        assertThat(site.leaderEpoch()).isGreaterThan(epoch);
    }

    @Test
    void raisesItsEpochBeforeItAppendsAHigherOne() {
        answer(batch(3, 1_000));
        expect("MIRRORING", 3);

        answer(batch(3, 1_000));

        expect("MIRRORING", 4);
        assertThat(site.leaderEpoch()).isEqualTo(1_010);
    }

    @ParameterizedTest
    @CsvSource({"16, 1, format v1", "62, 99, checksum", "7, 1, expected at least 3", "15, 0, epoch 0", "11, 9, header"})
    void stopsAtADamagedBatchAndRecovers(int position, byte value, String reason) {
        SourceAnswer.Batches damaged = batch(3, 1);
        damaged.records().buffer().put(position, value);

        answer(damaged);
        expect("FAILED", 3);
        assertThat(controller.mirror().partition(0).trouble().orElseThrow().reason())
                .contains(reason);

        answer(batch(3, 1));
        expect("MIRRORING", 4);
    }

    @Test
    void ignoresRecordsAboveTheSourcesWatermark() {
        answer(new SourceAnswer.Batches(batch(3, 1).records(), 0, 3, 1));

        expect("MIRRORING", 3);
    }

    @Test
    void followsAPlausibleLogStartOnAllReplicas() {
        answer(new SourceAnswer.Batches(MemoryRecords.EMPTY, 99, 3, 1));
        answer(new SourceAnswer.Batches(MemoryRecords.EMPTY, 2, 3, 1));

        assertThat(site.logs).allMatch(log -> log.view().logStartOffset() == 2);
    }

    @Test
    void copiesAgainAfterItMayHaveMissedTombstones() {
        answer(batch(5, 1));
        expect("MIRRORING", 6);
        site.advance(2 * TOMBSTONES_MS);
        controller.moveLeader();
        settle();

        answer(batch(9, 1));
        expect("STALE", 6);
        controller.command("accept");
        settle();
        answer(batch(9, 1));

        assertThat(site.logs).allMatch(log -> log.batches().size() == 1);
    }

    @Test
    void judgesMissedTombstonesByTheSourcesSettingsToo() {
        site.advance(TOMBSTONES_MS / 10);
        answer(new SourceAnswer.Batches(batch(5, 1).records(), 0, 6, 1, OptionalLong.of(1_000), false));
        expect("STALE", 3);
    }

    @Test
    void aCompactedMirrorTakesNoRecordOfASourceThatKeepsAll() {
        SourceAnswer.Batches plain =
                new SourceAnswer.Batches(batch(3, 1).records(), 0, 4, 1, OptionalLong.empty(), true);
        answer(plain);
        expect("MIRRORING", 3);

        site.advance(1_000);
        answer(plain.forOwnPolicy());
        expect("MIRRORING", 4);
    }

    @Test
    void onlyAnOperatorDropsWhatTheMirrorKeepsByItsOwnRetention() {
        site.answer(new SourceAnswer.OutOfRange(10, 20, true), true);
        settle();

        expect("GAP", 3);
        assertThat(controller.mirror().partition(0).trouble().orElseThrow().reason())
                .contains("drop the 3 older offsets");
    }

    @Test
    void storesTheTimeWhenItIsPausedAndTellsNoLagThatItDoesNotKnow() {
        site.advance(30_000);
        long copiedAtMs = site.nowMs();
        answer(batch(3, 1));
        assertThat(site.progress().lagRecords()).isZero();
        controller.command("pause");
        settle();
        assertThat(site.progress().lagRecords()).isEqualTo(-1);
        assertThat(site.progress().syncedAtMs()).isEqualTo(copiedAtMs);
        assertThat(controller.mirror().partition(0).syncedAtMs()).isEqualTo(copiedAtMs);
    }

    @Test
    void aNewLeaderDoesNotTakeTheStoredTimeForTheLastOne() {
        controller.moveLeader();
        settle();
        assertThat(site.progress().syncedAtMs()).isZero();
        assertThat(site.progress().lagRecords()).isEqualTo(-1);
    }

    @Test
    void keepsAtMostTwoResponsesUnreplicated() {
        site.answer(batch(3, 1), false);
        site.advance(0);
        site.answer(batch(4, 1), false);
        site.advance(0);

        assertThat(site.leader().view().logEndOffset()).isEqualTo(5);
        assertThat(site.fetch()).isEmpty();
    }

    @Test
    void anEmptyMirrorSkipsByItselfOnlyUntilItHasReachedTheSource() {
        answer(new SourceAnswer.OutOfRange(10, 20));
        controller.command("accept");
        settle();
        answer(new SourceAnswer.OutOfRange(20, 20));
        assertThat(controller.mirror().partition(0).lostRecords()).isEqualTo(17);
        answer(new SourceAnswer.Batches(MemoryRecords.EMPTY, 20, 20, 1));
        answer(new SourceAnswer.OutOfRange(30, 40));
        expect("GAP", 20);
    }

    @Test
    void stopsAtAGapThatNoSegmentCanHold() {
        answer(batch(3_000_000_000L, 1));
        expect("FAILED", 3);
    }

    @Test
    void mirroringEndsWhereTheLogsDiverged() {
        answer(new SourceAnswer.Diverging(new EpochEndOffset(1, 2)));
        controller.command("failover");
        settle();
        expect("WRITABLE", 3);
        assertThat(controller.mirror().partition(0).end().orElseThrow().offset())
                .isEqualTo(2);
    }

    @Test
    void aNewLeaderReportsWhatTheOldOneAborted() {
        MemoryRecords open = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 7L, (short) 0, 0, new SimpleRecord(MemoryLog.NOW, new byte[1], new byte[1]));
        BatchHeader.assign(open.buffer(), 0, 3, 1);
        answer(new SourceAnswer.Batches(open, 0, 4, 1));
        controller.command("failover");
        site.applyMetadata();
        site.advance(0);
        site.replicate();
        controller.moveLeader();
        settle();
        End end = controller.mirror().partition(0).end().orElseThrow();
        assertThat(end.offset()).isEqualTo(4);
        assertThat(end.stableOffset()).isEqualTo(3);
        assertThat(end.aborted()).containsExactly("7:0");
    }

    @Test
    void failoverWaitsForAFollowerWithALongerLog() {
        site.answer(batch(3, 1), false);
        controller.moveLeader();
        controller.command("failover");
        site.applyMetadata();
        site.advance(0);
        assertThat(site.reports).isEmpty();

        settle();

        expect("WRITABLE", 3);
    }

    private static SourceAnswer.Batches batch(long offset, int epoch) {
        SimpleRecord record = new SimpleRecord(MemoryLog.NOW, new byte[] {1}, new byte[] {2});
        return new SourceAnswer.Batches(
                MemoryRecords.withRecords(offset, Compression.NONE, epoch, record), 0, offset + 1, epoch);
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

    private void expect(String state, long endOffset) {
        assertThat(LinkDescriptions.state(controller.mirror(), 0)).isEqualTo(state);
        site.logs.forEach(log -> assertThat(log.view().logEndOffset()).isEqualTo(endOffset));
    }
}
