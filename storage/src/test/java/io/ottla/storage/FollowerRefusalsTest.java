package io.ottla.storage;

import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.segment.SegmentFiles;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a follower makes of nothing, of damaged batches, of a full disk and of epochs out of order. */
class FollowerRefusalsTest extends LogFixture {
    @Test
    void anEmptyAnswerChangesNothing() {
        assertThat(follow()).isEqualTo(new AppendResult.Appended(0, -1, -1, 0, false, 0, 0));
    }

    @Test
    void aLengthOrAMagicThatNoBatchHasIsCorruption() {
        MemoryRecords tooShort = at(0, 1, batch("a"));
        tooShort.buffer().putInt(8, BatchHeader.BYTES - BatchHeader.LENGTH_OVERHEAD - 1);

        assertRefused(follow(tooShort), Rejection.CORRUPT_MESSAGE);
        assertRefused(follow(patched(batch("a"), bytes -> bytes.put(16, (byte) 1))), Rejection.CORRUPT_MESSAGE);
    }

    @Test
    void aBatchThatEndsBeforeItBeginsIsRefused() {
        assertRefused(follow(patched(batch("a"), bytes -> bytes.putInt(23, -1))), Rejection.UNEXPECTED_OFFSET);
    }

    @Test
    void anEmptyLogDoesNotMoveBackForABatchThatLiesWhollyBelowIt() {
        log.truncateFullyAndStartAt(10);

        assertRefused(follow(at(8, 1, batch("a", "b"))), Rejection.UNEXPECTED_OFFSET);
        assertThat(log.view().logEndOffset()).isEqualTo(10);
    }

    @Test
    void whatWasWrittenBeforeTheDiskFilledUpStays() {
        log.startLeaderEpoch(1);
        MemoryRecords data = at(0, 1, transactional(7, 0, 0, "a"));
        MemoryRecords commit = at(1, 1, marker(7, 0, ControlRecordType.COMMIT, 1));
        MemoryRecords next = at(2, 1, batch("b"));
        disk.setCapacity(disk.usedBytes() + data.sizeInBytes() - 1);
        assertRefused(follow(data, commit, next), Rejection.NO_SPACE);

        disk.setCapacity(disk.usedBytes() + data.sizeInBytes() + 1);

        assertThat(follow(data, commit, next))
                .isEqualTo(new AppendResult.Appended(0, 0, -1, 0, false, data.sizeInBytes(), 1));
        assertThat(disk.content(file(0, SegmentFiles.LOG))).hasSize(data.sizeInBytes());
    }

    @Test
    void anEpochInWhichItLedWithoutWritingDoesNotClaimOlderRecords() {
        log.startLeaderEpoch(5);

        follow(at(0, 3, batch("a")));

        assertThat(log.view().epochOf(0)).hasValue(3);
        assertThat(log.view().latestEpoch()).hasValue(3);
    }

    @Test
    void aBatchWithoutAnEpochLeavesTheEpochsAlone() {
        log.startLeaderEpoch(5);

        follow(at(0, -1, batch("a")));

        assertThat(log.view().latestEpoch()).hasValue(5);
    }

    /** The log has epoch 2 from offset 0 and epoch 4 from offset 1. Its leader is in epoch 7, which a mirror's log does not hold. */
    @ParameterizedTest
    @CsvSource({"-1, -1, -1", "2, 2, 1", "4, 4, 2", "5, 4, 2", "7, 4, 2", "8, -1, -1"})
    void aLeaderEndsTheEpochsUpToItsOwnAtTheLogsEnd(int asked, int epoch, long endOffset) {
        follow(at(0, 2, batch("a")), at(1, 4, batch("b")));

        assertThat(log.view().endOffsetAsLeader(asked, 7)).isEqualTo(new EpochEndOffset(epoch, endOffset));
    }

    private void assertRefused(AppendResult result, Rejection reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
        assertThat(log.view().sizeInBytes()).isZero();
    }
}
