package io.ottla.multinode.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** What becomes of a test whose program is missing. */
class RequirementTest {
    @TempDir
    private Path folder;

    @Test
    void skipsWithTheCommandThatInstallsIt() {
        assertThatThrownBy(() -> Requirement.program("example", folder.toString(), false))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("example is not on the PATH: sudo apt-get install example");
    }

    @Test
    void failsInCi() {
        assertThatThrownBy(() -> Requirement.program("ip", folder.toString(), true))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("sudo apt-get install iproute2");
    }

    @Test
    void findsAProgramThatIsThere() throws IOException {
        Path program = Files.createFile(folder.resolve("example"));
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(Requirement.program("example", folder.resolve("empty") + ":" + folder, true))
                .isEqualTo(program);
    }
}
