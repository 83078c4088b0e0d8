package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.appendMany;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.directory;
import static io.ottla.storage.Fixture.flush;
import static io.ottla.storage.Fixture.newLog;
import static io.ottla.storage.Fixture.read;
import static io.ottla.storage.Fixture.slice;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class PartitionLogTest {
    @Test
    void assignsOffsetsAndReadsThemBack() {
        PartitionLog log = newLog(LogConfig.DEFAULT);

        AppendResult.Appended first = append(log, batch("a", "b"));
        AppendResult.Appended second = append(log, batch("c"));

        assertThat(first.baseOffset()).isZero();
        assertThat(first.lastOffset()).isEqualTo(1);
        assertThat(first.logAppendTimeMs()).isEqualTo(-1);
        assertThat(second.baseOffset()).isEqualTo(2);
        assertThat(read(log.view(), 0)).containsExactly("0=a", "1=b", "2=c");
        assertThat(read(log.view(), 1)).containsExactly("1=b", "2=c");
    }

    @Test
    void showsAnOldViewUnchangedWhileTheLogGrows() {
        PartitionLog log = newLog(SMALL);
        append(log, batch("a"));
        LogView before = log.view();

        appendMany(log, 100);

        assertThat(before.logEndOffset()).isEqualTo(1);
        assertThat(read(before, 0)).containsExactly("0=a");
        assertThat(log.view().logEndOffset()).isEqualTo(101);
    }

    @Test
    void readsUpToTheOffsetAskedFor() {
        PartitionLog log = newLog(LogConfig.DEFAULT);
        append(log, batch("a", "b"));
        int first = (int) log.view().sizeInBytes();
        append(log, batch("c"));

        LogSlice slice = slice(log.view().read(0, 10_000, 2, true));

        assertThat(slice.length()).isEqualTo(first);
        assertThat(slice(log.view().read(2, 10_000, 2, true)).isEmpty()).isTrue();
    }

    @Test
    void returnsOneBatchThatIsLargerThanAskedForOnlyWhereOneIsDue() {
        PartitionLog log = newLog(LogConfig.DEFAULT);
        append(log, batch("a"));

        assertThat(slice(log.view().read(0, 10, 1, true)).length())
                .isEqualTo((int) log.view().sizeInBytes());
        assertThat(slice(log.view().read(0, 10, 1, false)).isEmpty()).isTrue();
    }

    @Test
    void refusesReadsOutsideOfTheLog() {
        PartitionLog log = newLog(LogConfig.DEFAULT);
        append(log, batch("a"));

        assertThat(log.view().read(2, 100, 5, true)).isEqualTo(new ReadResult.OutOfRange(0, 1));
        assertThat(log.view().read(-1, 100, 5, true)).isEqualTo(new ReadResult.OutOfRange(0, 1));
    }

    @Test
    void rollsSegmentsBySizeAndReadsAcrossThem() {
        PartitionLog log = newLog(SMALL);

        appendMany(log, 200);

        assertThat(log.view().segmentCount()).isGreaterThan(5);
        List<String> all = LongStream.range(0, 200).mapToObj(i -> i + "=v" + i).toList();
        assertThat(read(log.view(), 0)).isEqualTo(all);
        for (int from = 0; from < 200; from += 7) {
            assertThat(read(log.view(), from)).isEqualTo(all.subList(from, 200));
        }
    }

    @Test
    void rollsBySegmentAgeInRecordTime() {
        PartitionLog log = newLog(LogConfig.builder().segmentMs(1_000).build());
        append(log, batchAt(NOW - 5_000, "old"));

        append(log, batchAt(NOW - 4_500, "same"));
        assertThat(log.view().segmentCount()).isEqualTo(1);
        append(log, batchAt(NOW, "new"));

        assertThat(log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void rollsEarlierByAJitterThatDiffersBetweenSegments() {
        PartitionLog log =
                newLog(LogConfig.builder().segmentMs(1_000).segmentJitterMs(600).build());
        Set<Long> ages = new TreeSet<>();
        long first = NOW;
        for (long time = NOW; time < NOW + 30_000; time++) {
            int segments = log.view().segmentCount();
            append(log, batchAt(time, "v"));
            if (log.view().segmentCount() > segments && time > NOW) {
                ages.add(time - first);
                first = time;
            }
        }

        assertThat(ages).allMatch(age -> age > 400 && age <= 1_001).hasSizeGreaterThan(5);
    }

    @Test
    void setsTimestampsWhereTheTopicAsksForLogAppendTime() {
        PartitionLog log = newLog(
                LogConfig.builder().timestampType(TimestampType.LOG_APPEND_TIME).build());

        AppendResult.Appended appended = append(log, batchAt(5, "a"));

        assertThat(appended.logAppendTimeMs()).isEqualTo(NOW);
        assertThat(Fixture.readOnce(log.view(), 0, 1_000).get(0).timestamp()).isEqualTo(NOW);
        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(0, NOW, 1));
    }

    @Test
    void findsOffsetsByTimestampInAllSegments() {
        PartitionLog log = newLog(SMALL);
        for (int i = 0; i < 200; i++) {
            append(log, batchAt(NOW + 10L * i - 1_000_000, "v" + i));
        }
        LogView view = log.view();

        for (int i = 0; i < 200; i++) {
            long timestamp = NOW + 10L * i - 1_000_000;
            assertThat(view.offsetForTimestamp(timestamp)).contains(new OffsetAndTimestamp(i, timestamp, 1));
            assertThat(view.offsetForTimestamp(timestamp - 9)).contains(new OffsetAndTimestamp(i, timestamp, 1));
        }
        assertThat(view.offsetForTimestamp(NOW + 10)).isEmpty();
        assertThat(view.offsetForTimestamp(0).orElseThrow().offset()).isZero();
    }

    @Test
    void findsTheFirstRecordWithTheLargestTimestamp() {
        PartitionLog log = newLog(SMALL);
        appendMany(log, 50);
        append(log, batchAt(NOW + 77, "max"));
        appendMany(log, 50);

        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(50, NOW + 77, 1));
        assertThat(newLog(SMALL).view().maxTimestamp()).isEmpty();
    }

    @Test
    void neverLowersTheHighWatermarkNorRaisesItBeyondTheEnd() {
        PartitionLog log = newLog(LogConfig.DEFAULT);
        append(log, batch("a", "b", "c"));

        log.updateHighWatermark(2);
        log.updateHighWatermark(1);
        assertThat(log.view().highWatermark()).isEqualTo(2);
        log.updateHighWatermark(50);
        assertThat(log.view().highWatermark()).isEqualTo(3);
    }

    @Test
    void keepsTrackOfLeaderEpochs() {
        PartitionLog log = newLog(LogConfig.DEFAULT);
        log.startLeaderEpoch(1);
        append(log, batch("a", "b"));
        log.startLeaderEpoch(4);
        log.appendAsLeader(batch("c"), AppendContext.client(4, NOW));

        assertThat(log.view().latestEpoch()).hasValue(4);
        assertThat(log.view().endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, 2));
        assertThat(log.view().endOffsetForEpoch(3)).isEqualTo(new EpochEndOffset(1, 2));
        assertThat(log.view().endOffsetForEpoch(4)).isEqualTo(new EpochEndOffset(4, 3));
        assertThat(log.view().endOffsetForEpoch(5)).isEqualTo(EpochEndOffset.UNKNOWN);
        assertThat(log.view().endOffsetForEpoch(0)).isEqualTo(new EpochEndOffset(0, 0));
    }

    @Test
    void forgetsTheOldLogOfATopicThatIsCreatedAnew() {
        InMemoryDisk disk = new InMemoryDisk();
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog old = Fixture.open(directory, SMALL);
        appendMany(old, 50);
        old.updateHighWatermark(50);
        old.advanceLogStart(40);
        flush(old);
        directory.checkpoint();
        directory.deleteLog(old).run();
        append(Fixture.open(directory, SMALL), batch("new"));
        disk.processGone();

        PartitionLog after = Fixture.open(Fixture.directory(disk), SMALL);

        assertThat(read(after.view(), 0)).containsExactly("0=new");
        assertThat(after.flushedOffset()).isZero();
    }
}
