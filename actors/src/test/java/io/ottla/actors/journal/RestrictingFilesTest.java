package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestrictingFilesTest {
    private static final int RENAMES = 5_000;

    @Test
    void goesOnWhileAnotherThreadRenamesFiles(@TempDir Path folder) throws Exception {
        Path journal = Files.createFile(folder.resolve("journal.log"));
        Files.setPosixFilePermissions(journal, PosixFilePermissions.fromString("rw-r--r--"));
        FutureTask<Path> membership = new FutureTask<>(() -> replaceAgainAndAgain(folder.resolve("grant.json")));
        new Thread(membership).start();

        try {
            do {
                PrivateFiles.restrictFiles(folder);
            } while (!membership.isDone());
        } finally {
            membership.get();
        }

        assertThat(Files.getPosixFilePermissions(journal)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private static Path replaceAgainAndAgain(Path file) throws IOException {
        for (int i = 0; i < RENAMES; i++) {
            Files.move(Files.createFile(file.resolveSibling("next")), file, StandardCopyOption.ATOMIC_MOVE);
        }
        return file;
    }
}
