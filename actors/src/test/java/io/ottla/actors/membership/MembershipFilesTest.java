package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipFilesTest {
    @TempDir
    Path folder;

    @Test
    void damagedAddressesAreIgnored() throws IOException {
        Files.write(folder.resolve("members.json"), new byte[100]);

        assertThat(new MembershipFiles(folder).read(0).members()).isEmpty();
    }

    @Test
    void aDamagedGrantCountsOnlyWhileItMayBind() throws IOException {
        Path file = Files.write(folder.resolve("grant.json"), new byte[100]);
        long writtenMs = Files.getLastModifiedTime(file).toMillis();

        assertThatThrownBy(() -> new MembershipFiles(folder).read(writtenMs)).hasMessageContaining("grant.json");
        assertThat(new MembershipFiles(folder).read(writtenMs + 60_000).grantedTo())
                .isEmpty();
    }

    @Test
    void aDamagedProposalIsRefusedWithTheRemedy() throws IOException {
        Files.writeString(folder.resolve("bootstrap.json"), "{\"directoryId");

        assertThatThrownBy(() -> new MembershipFiles(folder).read(0))
                .hasMessageContainingAll("bootstrap.json", "move the folder with that file aside");
    }
}
