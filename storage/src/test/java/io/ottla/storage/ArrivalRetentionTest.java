package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record stays for its retention from its arrival, on every copy of the log, and no copy keeps an ordinary record longer. */
class ArrivalRetentionTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long WEEK = 7 * DAY;
    private static final long LONG_AGO = NOW - 8 * DAY;
    private static final LogConfig BY_ARRIVAL =
            DurableLogs.DURABLE.toBuilder().retainsByArrival(true).build();
    private static final Path FILE = Fixture.ROOT.resolve("orders-0").resolve(ArrivalsFile.NAME);

    private final InMemoryDisk disk = new InMemoryDisk();
    private final LogDirectory directory = Fixture.directory(disk);
    private final PartitionLog log = Fixture.open(directory, BY_ARRIVAL);

    private void append(long timestampMs, long nowMs) {
        disk.setTime(nowMs);
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(timestampMs, Fixture.bytes("key"), Fixture.bytes("value")));
        assertThat(log.appendAsLeader(batch, AppendContext.client(1, nowMs))).isInstanceOf(AppendResult.Appended.class);
        log.updateHighWatermark(Long.MAX_VALUE);
    }

    private static long startAt(PartitionLog log, long nowMs) {
        log.updateHighWatermark(Long.MAX_VALUE);
        log.deleteExpired(nowMs).forEach(Deletion::run);
        return log.view().logStartOffset();
    }

    private static void assertExpiresBetween(PartitionLog log, long keptAtMs, long goneAtMs) {
        assertThat(startAt(log, keptAtMs)).isZero();
        assertThat(startAt(log, goneAtMs)).isEqualTo(log.view().logEndOffset()).isPositive();
    }

    /** Fetches as a follower does. */
    private void copyTo(PartitionLog follower, long nowMs) {
        LogView leader = log.view();
        if (follower.view().logEndOffset() < leader.logStartOffset()) {
            follower.truncateFullyAndStartAt(leader.logStartOffset());
        }
        for (long at = follower.view().logEndOffset();
                at < leader.logEndOffset();
                at = follower.view().logEndOffset()) {
            LogSlice slice = Fixture.slice(leader.read(at, 200, Long.MAX_VALUE, true));
            ByteBuffer batches = ByteBuffer.allocate(slice.length());
            slice.copyTo(batches);
            slice.release();
            follower.addArrivals(
                    Arrivals.parse(ByteBuffer.wrap(leader.arrivals().from(at).bytes())));
            follower.appendAsFollower(MemoryRecords.readableRecords(batches.flip()), 1, nowMs);
        }
    }

    private PartitionLog copiedAt(long nowMs) {
        PartitionLog follower = Fixture.newLog(log.config());
        copyTo(follower, nowMs);
        return follower;
    }

    @ParameterizedTest
    @ValueSource(longs = {LONG_AGO, NOW - DAY, 0, -1, NOW})
    void aRecordStaysForItsRetentionFromItsArrival(long timestampMs) {
        append(timestampMs, NOW);

        assertExpiresBetween(copiedAt(NOW), NOW + WEEK, NOW + WEEK + 1);
        assertExpiresBetween(log, NOW + WEEK, NOW + WEEK + 1);
    }

    /** A transaction's marker has the present time, so it seals the segment of a backfill at once. */
    @ParameterizedTest
    @ValueSource(longs = {LONG_AGO, NOW - DAY, 0, NOW})
    void aRecordStaysUncompactedForTheLeastLagFromItsArrival(long timestampMs) {
        log.updateConfig(BY_ARRIVAL.toBuilder()
                .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
                .minCompactionLagMs(DAY)
                .segmentMs(1)
                .build());
        append(timestampMs, NOW);
        append(NOW + 2, NOW);

        for (PartitionLog one : List.of(log, copiedAt(NOW))) {
            one.updateHighWatermark(Long.MAX_VALUE);
            assertThat(one.cleanable(NOW + DAY - 1).dirtyBytes()).isZero();
        }
        assertThat(log.cleanable(NOW + DAY).dirtyBytes()).isPositive();
    }

    @Test
    void aTimestampInTheFutureStillCounts() {
        log.updateConfig(BY_ARRIVAL.toBuilder().timestampAfterMaxMs(DAY).build());
        append(NOW + HOUR, NOW);

        assertExpiresBetween(log, NOW + HOUR + WEEK, NOW + HOUR + WEEK + 1);
    }

    @Test
    void theSettingGivesKafkasBehaviourAlsoForEarlierRecords() {
        append(LONG_AGO, NOW);
        log.updateConfig(DurableLogs.DURABLE);

        assertThat(log.view().arrivals()).isEqualTo(Arrivals.NONE);
        assertThat(startAt(log, NOW)).isOne();
    }

    @Test
    void aShorterRetentionTakesABackfillAtOnce() {
        append(LONG_AGO, NOW);
        log.updateConfig(BY_ARRIVAL.toBuilder().retentionMs(1_000).build());

        assertExpiresBetween(log, NOW + 1_000, NOW + 1_001);
    }

    @Test
    void aLateCopyKeepsOrdinaryRecordsNoLongerAndHasNoFile() {
        append(NOW - 5_000, NOW);

        assertExpiresBetween(copiedAt(NOW + 6 * DAY), NOW - 5_000 + WEEK, NOW - 5_000 + WEEK + 1);
        assertThat(disk.exists(FILE)).isFalse();
    }

    @Test
    void aLateCopyKeepsABackfillAsLongAsItsLeader() {
        append(LONG_AGO, NOW);

        assertExpiresBetween(copiedAt(NOW + 6 * DAY), NOW + WEEK, NOW + WEEK + HOUR + 1);
    }

    @Test
    void aMoveBetweenDirectoriesTakesTheArrivalsAlong() {
        append(LONG_AGO, NOW);
        long later = NOW + 6 * DAY;
        disk.setTime(later);
        LogDirectory target = LogDirectory.open(disk, Path.of("/other"), LogDirectoryOptions.DEFAULT);
        FutureLog copy = target.futures().create(log.partition(), log.topicId(), BY_ARRIVAL, log.view(), later);
        copy.append(copy.read(log.view(), 1 << 20).orElseThrow(), later);

        PartitionLog moved = target.futures().promote(copy, log, directory, 1, later);

        assertExpiresBetween(moved, NOW + WEEK, NOW + WEEK + HOUR + 1);
    }

    /** The record before the backfill lets the flush use the write-ahead log, were it not for the mark. */
    @Test
    void anAcknowledgedBackfillOutlastsAPowerFailure() {
        directory.writeAhead().start(WriteAheadLog.FILE_BYTES, Runnable::run);
        for (long nowMs : List.of(NOW - DAY, NOW)) {
            append(NOW - DAY, nowMs);
            FlushTicket ticket = log.prepareDueFlush(nowMs);
            ticket.force();
            log.flushed(ticket);
        }
        disk.powerGone();

        assertExpiresBetween(Fixture.open(Fixture.directory(disk), BY_ARRIVAL), NOW + WEEK, NOW + WEEK + 1);
    }

    @Test
    void aDamagedFileDeletesNothingEarly() {
        append(LONG_AGO, NOW);
        directory.close();
        byte[] content = disk.content(FILE);
        content[4]--;
        disk.setContent(FILE, content);

        assertExpiresBetween(Fixture.open(Fixture.directory(disk), BY_ARRIVAL), NOW + WEEK, NOW + WEEK + 1);
    }

    @Test
    void aCompactedBackfillStays() {
        log.updateConfig(BY_ARRIVAL.toBuilder()
                .cleanupPolicy(Set.of(CleanupPolicy.COMPACT, CleanupPolicy.DELETE))
                .build());
        List.of(1, 2, 3).forEach(number -> append(LONG_AGO, NOW));
        log.tiering().roll(0, NOW);

        CompactionRig.compact(log, NOW + DAY);

        assertThat(Fixture.read(log.view(), 0)).hasSize(1);
        assertExpiresBetween(log, NOW + WEEK, NOW + WEEK + 1);
    }

    @Test
    void recordsWithOneOldTimestampExpireWhileMoreArrive() {
        for (long day = 0; day <= 16; day++) {
            append(0, NOW + day * DAY);
        }

        assertThat(startAt(log, NOW + 16 * DAY)).isEqualTo(8);
    }

    @Test
    void aSteadyBackfillStoresOneMarkAnHour() {
        LongStream.range(0, 600).forEach(minute -> append(LONG_AGO, NOW + minute * 60_000));

        assertThat(log.view().arrivals().marks()).hasSize(10);
    }

    @Test
    void theMarksAreBoundedAndNeverTooEarly() {
        log.updateConfig(BY_ARRIVAL.toBuilder().retentionMs(-1).build());
        int count = 3 * Arrivals.MAX_MARKS;
        LongStream.range(0, count).forEach(day -> append(LONG_AGO, NOW + day * DAY));

        Arrivals arrivals = log.view().arrivals();
        assertThat(arrivals.marks()).hasSize(Arrivals.MAX_MARKS);
        assertThat(LongStream.range(0, count))
                .allMatch(day -> arrivals.at(day) >= NOW + day * DAY && arrivals.at(day) < NOW + (day + 8) * DAY);
    }

    /** Each batch has its own segment, so nothing but a mark's hour may keep a record beyond its time. */
    @Test
    void inRandomHistoriesNoCopyDeletesEarlyOrMuchLater() {
        LogConfig config = BY_ARRIVAL.toBuilder().segmentBytes(100).build();
        log.updateConfig(config);
        Random random = new Random(1);
        List<Long> arrivedMs = new ArrayList<>();
        List<PartitionLog> copies = new ArrayList<>(List.of(Fixture.newLog(config), Fixture.newLog(config)));
        long nowMs = NOW;
        for (int step = 0; step < 600; step++) {
            nowMs += random.nextLong(random.nextBoolean() ? HOUR / 4 : DAY / 2);
            append(random.nextInt(3) == 0 ? nowMs - random.nextLong(2 * HOUR, 30 * DAY) : nowMs, nowMs);
            arrivedMs.add(nowMs);
            int which = random.nextInt(copies.size());
            if (random.nextInt(30) == 0) {
                copies.set(which, Fixture.newLog(config));
            }
            copyTo(copies.get(which), nowMs);
            long now = nowMs;
            long due = arrivedMs.stream().filter(ms -> now - ms > WEEK).count();
            long overdue =
                    arrivedMs.stream().filter(ms -> now - ms > WEEK + HOUR).count();
            assertThat(startAt(copies.get(which), nowMs)).isBetween(overdue, due);
            assertThat(startAt(log, nowMs)).isEqualTo(due);
        }
    }
}
