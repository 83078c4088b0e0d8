package io.ottla.storage;

import static io.ottla.storage.DurableLogs.DURABLE;
import static io.ottla.storage.DurableLogs.afterPowerFailure;
import static io.ottla.storage.DurableLogs.batchWith;
import static io.ottla.storage.DurableLogs.started;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FoundFuture;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Fsyncs;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.WriteAheadFile;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** How many fsyncs durable logs need, and how many of them overlap. On a network volume each takes 2 to 20 ms. */
class SlowVolumeTest {
    private static final Path FIRST_FILE = ROOT.resolve("write-ahead-0");

    private final InMemoryDisk disk = new InMemoryDisk();

    private static long fsyncs(LogDirectory directory) {
        return Arrays.stream(Fsyncs.Kind.values())
                .mapToLong(kind -> directory.watch().fsyncs().total(kind).count())
                .sum();
    }

    /** The next fsyncs of segments return only once so many are under way together. */
    private void requireOverlapOf(int count) {
        AtomicInteger begun = new AtomicInteger();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        for (int number = 0; number < count; number++) {
            disk.beforeNext(FileAccess.FORCE, ".log", file -> {
                begun.incrementAndGet();
                disk.notifyAll();
                while (begun.get() < count) {
                    if (System.nanoTime() > deadline) {
                        throw new IOException("only " + begun + " fsyncs overlap");
                    }
                    try {
                        disk.wait(1_000);
                    } catch (InterruptedException stopped) {
                        throw new InterruptedIOException();
                    }
                }
            });
        }
    }

    @Test
    void theSegmentsOfAFullFileAreForcedSideBySide() throws InterruptedException {
        DurableLogs durable = started(disk, 50, 10_000);
        while (durable.background.isEmpty()) {
            durable.write("more");
        }
        long before = fsyncs(durable.directory);
        requireOverlapOf(WriteAheadLog.RECLAIMS_AT_ONCE);

        List<Thread> threads = durable.background.stream().map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(fsyncs(durable.directory) - before).isEqualTo(50);
        assertThat(List.of(durable.write("a"), durable.write("b"), durable.write("c")))
                .containsOnly(50);
    }

    @Test
    void aStartForcesEachSegmentOnceAndSideBySide() {
        DurableLogs durable = started(disk, 50, 10_000);
        while (!disk.exists(ROOT.resolve("write-ahead-1"))) {
            durable.write("more");
        }
        long end = durable.logs.get(0).view().logEndOffset();
        disk.powerGone();
        requireOverlapOf(8);

        LogDirectory directory = LogDirectory.open(
                disk, ROOT, new LogDirectoryOptions(100, 100, LogDirectoryOptions.DEFAULT.heap(), false, 8));
        DurableLogs after = new DurableLogs(directory, 50, DURABLE, WriteAheadLog.FILE_BYTES);

        assertThat(fsyncs(directory)).isBetween(50L, 55L);
        assertThat(after.logs).allMatch(log -> log.view().logEndOffset() == end);
    }

    @Test
    void openingLogsTakesNoFsyncAfterACrashWithoutEntries() {
        started(disk, 20);
        disk.processGone();
        LogDirectory directory = Fixture.directory(disk);
        long before = fsyncs(directory);

        new DurableLogs(directory, 20, DURABLE, WriteAheadLog.FILE_BYTES);

        assertThat(fsyncs(directory)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7})
    void theFurtherFilesOfAnEarlierVersionAreReplayed(int number) throws IOException {
        started(disk, 2).write("second");
        disk.rename(FIRST_FILE, ROOT.resolve("write-ahead-" + number));
        disk.syncDirectory(ROOT);

        assertThat(afterPowerFailure(disk, 2).values(1)).containsExactly("0=first", "1=second");
        assertThat(WriteAheadFile.paths(ROOT)).noneMatch(disk::exists);
    }

    /** Five of the larger batches are too much for the write-ahead log. */
    @ParameterizedTest
    @ValueSource(ints = {100, 16_000})
    void batchesThatArriveBeforeTheFsyncBeginsShareIt(int bytes) {
        DurableLogs durable = started(disk, 1);
        durable.write("second");
        PartitionLog log = durable.logs.get(0);
        long before = fsyncs(durable.directory);

        Fixture.append(log, batchWith(bytes));
        FlushTicket ticket = log.prepareDueFlush(NOW);
        IntStream.range(0, 4).forEach(number -> Fixture.append(log, batchWith(bytes)));
        assertThat(ticket.needsOwnFsync()).isEqualTo(bytes > 100);
        ticket.force();
        log.flushed(ticket);

        assertThat(log.flushedOffset()).isEqualTo(7);
        assertThat(fsyncs(durable.directory) - before).isOne();
        assertThat(afterPowerFailure(disk, 1).values(0)).hasSize(7);
    }

    @Test
    void aFlushTakesInNoRecordsOfALaterEpoch() {
        DurableLogs durable = started(disk, 1);
        PartitionLog log = durable.logs.get(0);
        DurableLogs.append(log, 1, "second");
        FlushTicket ticket = log.prepareDueFlush(NOW);
        DurableLogs.append(log, 2, "third");

        ticket.force();
        log.flushed(ticket);

        assertThat(log.flushedOffset()).isEqualTo(2);
    }

    @Test
    void onlyALogWithSeveralBatchesInFlightWaitsForMore() {
        DurableLogs durable = started(disk, 1);
        PartitionLog log = durable.logs.get(0);
        List<Boolean> waits = IntStream.of(0, 1, 0, 0)
                .mapToObj(further -> {
                    DurableLogs.append(log, 1, "one");
                    FlushTicket ticket = log.prepareDueFlush(NOW);
                    IntStream.range(0, further).forEach(number -> DurableLogs.append(log, 1, "another"));
                    ticket.force();
                    log.flushed(ticket);
                    return Objects.requireNonNull(ticket.part()).reach().expectsMore();
                })
                .toList();

        assertThat(waits).containsExactly(false, false, true, false);
    }

    @Test
    void aRoundOfSeveralBuffersHasOneFsync() {
        DurableLogs durable = started(disk, 60);
        durable.write("second");
        durable.logs.forEach(log -> Fixture.append(log, batchWith(WriteAheadLog.BUFFER_BYTES / 20)));
        long before = fsyncs(durable.directory);

        assertThat(durable.flush()).isEqualTo(60);

        assertThat(fsyncs(durable.directory) - before).isOne();
        assertThat(afterPowerFailure(disk, 60).logs).allMatch(log -> log.view().logEndOffset() == 3);
    }

    @Test
    void fewRoundsChangeTheSizeOfTheFile() {
        DurableLogs durable = started(disk, 1);
        Set<Integer> sizes = new HashSet<>();

        for (int round = 0; round < 200; round++) {
            durable.write("x".repeat(1_000));
            sizes.add(disk.content(FIRST_FILE).length);
        }

        assertThat(sizes).hasSizeLessThan(5);
    }

    @Test
    void thePartitionsOfADeletedTopicShareOneFsyncOnAnotherThread() {
        DurableLogs durable = started(disk, 50);
        long before = fsyncs(durable.directory);

        List<Deletion> deletions =
                durable.logs.stream().map(durable.directory::deleteLog).toList();
        assertThat(fsyncs(durable.directory)).isEqualTo(before);
        deletions.forEach(Deletion::run);

        assertThat(fsyncs(durable.directory) - before).isOne();
        disk.powerGone();
        assertThat(Fixture.directory(disk).found()).isEmpty();
    }

    @Test
    void aMoveThatHasBegunOutlastsAPowerFailure() {
        LogView source = Fixture.newLog(DURABLE).view();
        Fixture.directory(disk).futures().create(Fixture.PARTITION, Fixture.TOPIC_ID, DURABLE, source, NOW);

        disk.powerGone();

        assertThat(Fixture.directory(disk).futures().found())
                .extracting(FoundFuture::topicId)
                .containsExactly(Fixture.TOPIC_ID);
    }

    @Test
    void emptyFoldersAfterAPowerFailureGetOneLineAndNoWarning() throws IOException {
        for (PartitionLog log : new DurableLogs(disk, 5, DURABLE, WriteAheadLog.FILE_BYTES).logs) {
            disk.syncDirectory(log.directory());
        }
        disk.syncDirectory(ROOT);
        disk.powerGone();
        Logger logger = (Logger) LoggerFactory.getLogger("io.ottla.storage.directory.FolderScan");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
        try {
            Fixture.directory(disk);
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }

        assertThat(lines.list)
                .filteredOn(line ->
                        line.getThreadName().equals(Thread.currentThread().getName()))
                .extracting(ILoggingEvent::getLevel)
                .containsExactly(Level.INFO);
    }
}
