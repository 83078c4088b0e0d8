package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMany;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.segment.IndexEntry;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SegmentTest extends LogFixture {
    private final FileHandles handles = new FileHandles(disk, 10, new PageCache(0));

    @Test
    void aRecordWithoutATimestampAgesItsSegmentByTheClock() {
        configure(config -> config.segmentMs(1_000));
        append(log, timed(5));

        log.appendAsLeader(timed(-1), AppendContext.client(1, NOW + 1_000));
        assertThat(log.view().segmentCount()).isEqualTo(1);
        log.appendAsLeader(timed(-1), AppendContext.client(1, NOW + 1_001));
        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void anEmptySegmentHasNoFirstTimestamp() throws IOException {
        assertThat(log.view().segment(0).firstTimestampMs()).isEqualTo(BatchHeader.NONE);
    }

    @Test
    void aSegmentThatWasNotReadYetIndexesNoTimestampBeforeItKnowsOne() throws IOException {
        Segment unread = new Segment(handles, FOLDER, 0, "", Map.of(SegmentFiles.LOG, 0L), NOW);
        unread.flushIndexes();
        assertThat(unread.times().entries().count()).isZero();

        unread.note(3, NOW + 1, 100, 4_096);
        unread.flushIndexes();

        assertThat(unread.times().last(unread.times().entries())).contains(new IndexEntry(NOW + 1, 3));
    }

    /** Readers get such a view before a truncation cuts the file, the index and the hints. */
    @Test
    void aViewThatIsCutShowsNothingBehindTheCut() throws IOException {
        configure(config -> config.indexIntervalBytes(0));
        appendMany(log, 4);
        SegmentView whole = log.view().segment(0);
        SegmentView cut = whole.cutTo(whole.size() / 4);

        assertThat(cut.positionOf(cut.acquire().channel(), 3)).isEqualTo(cut.size());
    }

    @Test
    void onlySealedNeighboursCanBeReplaced() throws IOException {
        Segment first = Segment.create(handles, FOLDER, 1, NOW);
        Segment second = Segment.create(handles, FOLDER, 2, NOW);
        Segment active = Segment.create(handles, FOLDER, 3, NOW);
        SegmentList segments = new SegmentList(List.of(first, second, active));

        assertThat(segments.indexOf(List.of(first, second))).isZero();
        assertThat(segments.indexOf(List.of(first, active))).isNegative();
        assertThat(segments.indexOf(List.of(second, active))).isNegative();
    }

    @Test
    void aLogHasAtLeastOneSegment() {
        assertThatThrownBy(() -> new SegmentList(List.of())).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aDirectoryHasRoomForAFileAndAProducer() {
        assertThatThrownBy(() -> new LogDirectoryOptions(0, 1)).hasMessageContaining("0 files");
        assertThatThrownBy(() -> new LogDirectoryOptions(1, 0)).hasMessageContaining("0 producers");
    }
}
