package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMarker;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.slice;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reader that meets an error reports it, unless the log was cut or lost the segment meanwhile: then its view is to blame. */
class InterruptedReadsTest extends LogFixture {
    /** What can be asked of a view, with its answer when the disk fails under a view that is outdated. */
    enum Question {
        RECORDS(
                view -> view.read(2, 1, 9, true) instanceof ReadResult.Read read
                        ? read.slice().position()
                        : "gone",
                "gone"),
        BY_TIME(view -> view.offsetForTimestamp(NOW + 3), Optional.empty()),
        NEWEST(LogView::maxTimestamp, Optional.empty()),
        ABORTED(view -> view.abortedTransactions(1, 9), Optional.empty());

        final Function<LogView, Object> ask;
        final Object whenOutdated;

        Question(Function<LogView, Object> ask, Object whenOutdated) {
            this.ask = ask;
            this.whenOutdated = whenOutdated;
        }
    }

    /** Two sealed segments and an active one. The newest record of all is deleted, so that its segment has to be scanned. */
    @BeforeEach
    void writeALog() {
        configure(config -> config.indexIntervalBytes(0));
        append(log, timed(NOW + 9));
        append(log, transactional(7, 0, 0, "aborted"));
        appendMarker(log, marker(7, 0, ControlRecordType.ABORT, 1));
        append(log, timed(NOW + 1));
        roll();
        append(log, timed(NOW + 3));
        roll();
        append(log, timed(NOW + 2));
        append(log, timed(NOW));
        commitAll();
        log.advanceLogStart(1);
        restart();
    }

    @ParameterizedTest
    @EnumSource
    void anErrorAtAnyOperationIsNeverTakenForAnAnswer(Question question) {
        Object answer = question.ask.apply(log.view());
        int operations = 0;
        Throwable failure;
        do {
            disk.failAfter(Long.MAX_VALUE);
            restart();
            disk.failAfter(operations++);
            failure = catchThrowable(
                    () -> assertThat(question.ask.apply(log.view())).isEqualTo(answer));
        } while (failure instanceof StorageException);

        assertThat(failure).isNull();
        assertThat(operations).isGreaterThan(2);
    }

    @ParameterizedTest
    @EnumSource
    void anErrorUnderAnOutdatedViewIsNoFailure(Question question) {
        LogView view = log.view();
        log.truncateTo(6);
        failEveryRead();

        assertThat(question.ask.apply(view)).isEqualTo(question.whenOutdated);
    }

    @Test
    void theEndOfASliceIsLookedUpInTheIndex() {
        LogView view = log.view();
        LogSlice sealed = slice(view.read(1, 1, 9, true));
        LogSlice active = slice(view.read(5, 1, 9, true));
        assertThat(view.abortedTransactions(1, sealed, 9)).contains(List.of(new AbortedTransaction(7, 1, 2, 3)));
        assertThat(view.abortedTransactions(5, active, 9)).contains(List.of());

        disk.beforeNext(FileAccess.READ, SegmentFiles.OFFSET_INDEX, failure("Input/output error"));
        assertThatThrownBy(() -> view.abortedTransactions(1, sealed, 9)).hasMessageContaining("the end of a slice");

        log.truncateTo(6);
        failEveryRead();
        assertThat(view.abortedTransactions(1, sealed, 9)).isEmpty();
    }

    @Test
    void theNewestRecordIsOneOfThoseThatAreLeft() {
        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(4, NOW + 3, 1));
    }

    @Test
    void aSegmentThatWasDeletedMeanwhileHasNoRecords() {
        LogView view = log.view();
        LogSlice slice = slice(view.read(1, 1, 9, true));
        assertThat(view.maxTimestamp()).isPresent();
        log.advanceLogStart(4);
        log.deleteExpired(NOW).forEach(Deletion::run);

        assertThat(view.maxTimestamp()).contains(new OffsetAndTimestamp(4, NOW + 3, 1));
        assertThat(view.offsetForTimestamp(NOW)).contains(new OffsetAndTimestamp(4, NOW + 3, 1));
        assertThat(view.abortedTransactions(1, slice, 9)).isEmpty();
    }

    @Test
    void aSegmentThatWasDeletedBeforeAnybodyAskedHasNoTimestamps() {
        LogView view = log.view();
        log.advanceLogStart(4);
        log.deleteExpired(NOW).forEach(Deletion::run);

        assertThat(view.maxTimestamp()).contains(new OffsetAndTimestamp(4, NOW + 3, 1));
    }

    @Test
    void theHeaderThatCompactionLeftOfABatchIsNotTheNewestRecord() {
        follow(patched(at(7, 1, timed(NOW + 50)), bytes -> bytes.putInt(57, 0).limit(BatchHeader.BYTES)));

        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(4, NOW + 3, 1));
    }

    @Test
    void aSliceKnowsThatItsLogWasCut() {
        LogSlice slice = slice(log.view().read(1, 1, 9, true));
        assertThat(slice.channel().isOpen()).isTrue();
        assertThat(slice.isOutdated()).isFalse();

        log.truncateTo(6);

        assertThat(slice.isOutdated()).isTrue();
        slice.release();
        assertThatThrownBy(slice::release).hasMessageContaining("released twice");
    }

    @Test
    void anEmptySliceTouchesNoFile() {
        LogSlice empty = slice(log.view().read(7, 100, 9, true));
        log.truncateTo(6);
        disk.setFailing(true);

        empty.readAhead();

        assertThat(empty.copyTo(ByteBuffer.allocate(10))).isZero();
        assertThat(empty.isCold()).isFalse();
        assertThat(empty.isOutdated()).isFalse();
        assertThatThrownBy(empty::channel).isInstanceOf(IllegalStateException.class);
        empty.release();
    }

    @Test
    void aBatchThatDoesNotFitIsNotPassedOverForOneOfTheNextSegment() {
        LogSlice slice = slice(log.view().read(3, 1, 9, false));

        assertThat(slice.isEmpty()).isTrue();
        assertThat(slice.segmentBaseOffset()).isZero();
    }

    private void failEveryRead() {
        disk.beforeNext(FileAccess.READ, "", file -> {
            failEveryRead();
            throw new IOException("Input/output error");
        });
    }
}
