package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
    @Test
    void aJournalIsCreatedForItsOwnerAndAnOlderOneIsClosedAtTheStart(@TempDir Path data) throws IOException {
        Path folder = data.resolve("quorum");
        Path log = folder.resolve(QuorumFolder.LOG);
        QuorumFolder.format(folder, new KnownVoters(0, 0, List.of()), UUID.randomUUID());
        assertThat(mode(folder)).isEqualTo("rwx------");
        assertThat(mode(log)).isEqualTo("rw-------");

        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r--r--"));
        QuorumFolder.prepare(folder, 1, NodeAddress.UNKNOWN);

        assertThat(mode(log)).isEqualTo("rw-------");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
