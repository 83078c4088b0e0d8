package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFileTest {
    @Test
    void storesItsLastWriteAgainWhenItIsOpened(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("journal.log");
        try (JournalFile file = JournalFile.read(path)) {
            file.restart(new Frame.Base(7, 1, 7), List.of());
            file.append(List.of(), 7);
        }
        byte[] before = Files.readAllBytes(path);
        Files.setLastModifiedTime(path, FileTime.fromMillis(0));

        try (JournalFile file = JournalFile.read(path)) {
            file.finishLastWrite();
        }

        assertThat(Files.getLastModifiedTime(path).toMillis()).isPositive();
        assertThat(path).hasBinaryContent(before);
    }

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
