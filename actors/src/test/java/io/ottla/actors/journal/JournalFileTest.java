package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
    @Test
    void staysUsableWhenItsReplacementCannotBeWritten(@TempDir Path folder) throws IOException {
        Frame.Base base = new Frame.Base(7, 1, 7);
        // Writing to a directory fails as writing to a full disk does.
        Path obstacle = Files.createDirectory(folder.resolve("journal.log.next"));
        try (JournalFile file = JournalFile.read(folder.resolve("journal.log"))) {
            assertThatThrownBy(() -> file.restart(base, List.of())).isInstanceOf(IOException.class);
            assertThat(file.isUnusable()).isFalse();

            Files.delete(obstacle);
            file.restart(base, List.of());

            assertThat(file.base()).isEqualTo(base);
        }
    }
}
