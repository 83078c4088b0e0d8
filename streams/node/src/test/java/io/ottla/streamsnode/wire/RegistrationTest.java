package io.ottla.streamsnode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.web.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistrationTest {
    @Test
    void theLockDecidesWhetherAProcessLives(@TempDir Path data) throws IOException {
        Registration inAnotherContainer = new Registration(Integer.MAX_VALUE, 1, "secret");
        LockedFile held = inAnotherContainer.write(data);
        Path reusedPid = Files.write(
                Registration.folder(data).resolve("2.json"),
                Json.mapper()
                        .writeValueAsBytes(
                                new Registration(ProcessHandle.current().pid(), 2, "secret")));
        assertThat(Registration.readAll(data)).containsExactly(inAnotherContainer);
        assertThat(reusedPid).doesNotExist();
        held.close();
        assertThat(Registration.folder(data)).isEmptyDirectory();
    }
}
