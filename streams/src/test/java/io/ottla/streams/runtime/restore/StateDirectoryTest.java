package io.ottla.streams.runtime.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
    @Test
    void otherUsersCannotReadTheState(@TempDir Path folder) throws IOException {
        new StateDirectory(folder.resolve("app"), true).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("app/ottla"))))
                .endsWith("---");
    }

    @Test
    void aPartialWipeKeepsOnlyTheNamedStores(@TempDir Path folder) throws IOException {
        try (StateDirectory directory = new StateDirectory(folder, true)) {
            Path task = directory.folder("0_0");
            for (String path :
                    List.of("rocksdb/kept/CURRENT", "rocksdb/logged/CURRENT", "rocksdb/broken", "own", "other")) {
                Files.createDirectories(task.resolve(path));
            }
            Files.createFile(task.resolve("checkpoint"));
            directory.wipeExcept("0_0", List.of("kept", "broken", "own"));
            assertThat(task.toFile().list()).containsExactlyInAnyOrder("rocksdb", "own");
            assertThat(task.resolve("rocksdb").toFile().list()).containsExactly("kept");
        }
    }

    @Test
    void theLibrarysFoldersGoAfterTheDelayUnlessOnlyTheyHaveAStore(@TempDir Path folder) throws IOException {
        for (String task : List.of("0_0", "0_1", "1_0")) {
            Files.createDirectories(folder.resolve(task + "/rocksdb/store"));
            Files.setLastModifiedTime(folder.resolve(task), FileTime.fromMillis(task.equals("0_1") ? 9_000 : 1_000));
        }
        try (StateDirectory directory = new StateDirectory(folder, true)) {
            new LocalState(directory).deleteUnusedSince(5_000, id -> id.subtopology() == 0);
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(".lock", "ottla", "0_1", "1_0");
    }
}
