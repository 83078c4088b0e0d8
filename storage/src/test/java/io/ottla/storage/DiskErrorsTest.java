package io.ottla.storage;

import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.appendMany;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

/** Which failures are shortages, and which fail a whole directory. */
class DiskErrorsTest extends LogFixture {
    private static final StorageException UNCLEAR = new StorageException("no intact batch");

    @Test
    void aFullDiskAndTooManyOpenFilesAreShortagesHoweverTheyAreWrapped() {
        assertThat(DiskErrors.isShortage(wrapped(DiskErrors.NO_SPACE_LEFT))).isTrue();
        assertThat(DiskErrors.isShortage(wrapped("Too many open files"))).isTrue();
        assertThat(DiskErrors.isShortage(wrapped("Input/output error"))).isFalse();
        assertThat(DiskErrors.isShortage(UNCLEAR)).isFalse();
    }

    @Test
    void aChannelThatThisProcessClosedSaysNothingOfTheDisk() {
        assertThat(directory.isFailedBy(new StorageException("read", new ClosedChannelException())))
                .isFalse();
    }

    @Test
    void aShortageDuringTheCheckOfTheDiskDoesNotFailIt() {
        disk.refuseNextOpen();
        assertThat(directory.isFailedBy(UNCLEAR)).isFalse();

        disk.setCapacity(0);
        assertThat(directory.isFailedBy(UNCLEAR)).isFalse();
    }

    @Test
    void aFullDiskKeepsThePreviousCheckpoints() {
        appendMany(log, 2);
        log.updateHighWatermark(1);
        directory.checkpoint();
        commitAll();
        disk.setCapacity(disk.usedBytes());

        directory.checkpoint();

        assertThat(disk.content(ROOT.resolve(DirectoryCheckpoints.HIGH_WATERMARKS)))
                .asString()
                .startsWith("0\n2\norders 0 1\n");
    }

    @Test
    void aDirectoryThatCannotBeOpenedIsNotLeftLocked() {
        directory.close();
        disk.setFailing(true);
        assertThatThrownBy(() -> Fixture.directory(disk)).hasMessageContaining("cannot be opened");
        disk.setFailing(false);
        disk.refuseNextOpen();
        assertThatThrownBy(() -> Fixture.directory(disk)).hasMessageContaining("cannot be opened");

        assertThat(Fixture.directory(disk).found()).hasSize(1);
    }

    private static Throwable wrapped(String reason) {
        return new IllegalStateException(new StorageException("append", new IOException(reason)));
    }
}
