package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
    @Test
    void otherUsersCannotReadTheState(@TempDir Path folder) throws IOException {
        new StateDirectory(folder.resolve("app"), true).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("app/ottla"))))
                .endsWith("---");
    }
}
