package io.ottla.storage;

import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.PartitionMetadataFile;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailedOpeningTest extends LogFixture {
    /** The folder has lost its metadata, so that opening the directory renames it. */
    @Test
    void aDirectoryIsNotLeftLockedWhicheverOperationFails() throws IOException {
        append(log, batch("a"));
        directory.close();
        disk.delete(FOLDER.resolve(PartitionMetadataFile.NAME));

        Throwable failure;
        int operations = 0;
        do {
            disk.failAfter(operations++);
            failure = catchThrowable(() -> Fixture.directory(disk));
        } while (failure instanceof StorageException && !(failure instanceof LogDirLockedException));

        assertThat(failure).isNull();
        assertThat(disk.exists(FOLDER)).isFalse();
    }
}
