package io.ottla.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.Deletion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedFoldersTest {
    @TempDir
    private Path root;

    /** So the caller can take each failure for files that are still there. */
    @Test
    void aFolderThatWasRemovedByHandCountsAsDeleted() throws IOException {
        Path folder = Files.createDirectory(root.resolve("orders-0"));
        Deletion deletion = new DeletedFolders(Disk.real(), root).rename(new TopicPartition("orders", 0), folder);
        try (var renamed = Files.list(root)) {
            Files.delete(renamed.findAny().orElseThrow());
        }

        deletion.run();

        assertThat(root).isEmptyDirectory();
    }
}
