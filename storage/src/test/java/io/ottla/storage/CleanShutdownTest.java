package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.flush;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A shutdown is clean only if the next start may believe every log. */
class CleanShutdownTest {
    private final InMemoryDisk disk = new InMemoryDisk();

    @Test
    void aStartThatEndsBeforeLogsAreOpenedLeavesThemToBeChecked() {
        append(Fixture.open(Fixture.directory(disk), SMALL), batch("a"));
        disk.processGone();
        tearLastBatch();

        Fixture.directory(disk).close();
        LogDirectory third = Fixture.directory(disk);

        assertThat(third.wasCleanlyShutDown()).isFalse();
        assertThat(read(Fixture.open(third, SMALL).view(), 0)).isEmpty();
    }

    @Test
    void aStartThatOpensNothingAfterACleanShutdownIsCleanAgain() {
        LogDirectory first = Fixture.directory(disk);
        append(Fixture.open(first, SMALL), batch("a"));
        first.close();

        Fixture.directory(disk).close();

        assertThat(Fixture.directory(disk).wasCleanlyShutDown()).isTrue();
    }

    @Test
    void aLogWhoseRecoveryFailedIsToBeCheckedAgain() {
        append(Fixture.open(Fixture.directory(disk), SMALL), batch("a"));
        disk.processGone();
        LogDirectory second = Fixture.directory(disk);
        disk.setFailing(true);
        assertThatThrownBy(() -> Fixture.open(second, SMALL)).isInstanceOf(StorageException.class);
        disk.setFailing(false);

        second.close();

        assertThat(Fixture.directory(disk).wasCleanlyShutDown()).isFalse();
    }

    @Test
    void aCopyThatWasGivenUpIsNotFoundAgain() {
        LogDirectory first = Fixture.directory(disk);
        PartitionLog original = Fixture.newLog(SMALL);
        FutureLog copy = first.futures().create(PARTITION, Fixture.TOPIC_ID, SMALL, original.view(), NOW);

        first.futures().discard(copy);
        first.close();

        assertThat(Fixture.directory(disk).futures().found()).isEmpty();
    }

    @Test
    void aFlushThatFailsWhileTheLogIsClosedMakesTheShutdownUnclean() {
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog log = Fixture.open(directory, SMALL);
        append(log, batch("a"));
        FlushTicket underWay = log.prepareFlush(NOW);
        disk.failNextForceOf(SegmentFiles.LOG);
        assertThatThrownBy(underWay::force).isInstanceOf(StorageException.class);

        assertThatThrownBy(log::close)
                .isInstanceOf(StorageException.class)
                .satisfies(failure -> assertThat(directory.isFailedBy(failure)).isTrue());
        directory.close();

        assertThat(Fixture.directory(disk).wasCleanlyShutDown()).isFalse();
    }

    @Test
    void closingForcesWhatAFlushThatNeverBeganWasToForce() {
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog log = Fixture.open(directory, SMALL);
        append(log, batch("a"));
        FlushTicket late = log.prepareFlush(NOW);

        log.close();
        late.force();
        directory.close();
        disk.powerGone();

        assertThat(read(Fixture.open(Fixture.directory(disk), SMALL).view(), 0)).containsExactly("0=a");
    }

    @Test
    void anIdleLogIsForcedBeforeItsFilesAreClosed() {
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog log = Fixture.open(directory, SMALL);
        append(log, batch("a"));
        flush(log);
        append(log, batch("b"));

        while (directory.openFiles() > 0) {
            directory.checkpoint();
        }
        disk.powerGone();

        assertThat(read(Fixture.open(Fixture.directory(disk), SMALL).view(), 0)).containsExactly("0=a", "1=b");
    }

    @Test
    void anIdleLogThatCannotBeForcedIsAFailureOfTheDisk() {
        LogDirectory directory = Fixture.directory(disk);
        append(Fixture.open(directory, SMALL), batch("a"));
        disk.failNextForceOf(SegmentFiles.LOG);

        assertThatThrownBy(() -> {
                    while (directory.openFiles() > 0) {
                        directory.checkpoint();
                    }
                })
                .isInstanceOf(ForceFailedException.class);
        assertThatThrownBy(directory::close).isInstanceOf(ForceFailedException.class);
        assertThat(Fixture.directory(disk).wasCleanlyShutDown()).isFalse();
    }

    private void tearLastBatch() {
        byte[] content = disk.content(logFile());
        disk.setContent(logFile(), Arrays.copyOf(content, content.length - 1));
    }

    private static Path logFile() {
        return SegmentFiles.path(ROOT.resolve(PARTITION.toString()), 0, SegmentFiles.LOG);
    }
}
