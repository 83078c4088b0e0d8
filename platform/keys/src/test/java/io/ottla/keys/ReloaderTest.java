package io.ottla.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloaderTest {
    private final Reloader reloader = new Reloader("The port", "keys", "first");
    private int attempts;

    @Test
    void reloadsOnlyAChangeAndRetriesAFailureWithoutOne() {
        assertThat(reloader.refresh("first", this::failOnce)).isFalse();
        assertThat(attempts).isZero();
        assertThat(reloader.refresh("second", this::failOnce)).isFalse();
        assertThat(reloader.isOutdated()).isTrue();
        for (int i = 0; i < 3 * Reloader.REFRESHES_PER_RETRY; i++) {
            reloader.refresh("second", this::failOnce);
        }
        assertThat(attempts).isEqualTo(2);
        assertThat(reloader.isOutdated()).isFalse();
    }

    @Test
    void aReplacedFileHasANewVersionDespiteItsTimeAndSize(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "old");
        Path next = Files.setLastModifiedTime(
                Files.writeString(folder.resolve("next"), "new"), Files.getLastModifiedTime(file));
        String before = Reloader.versionOf(file.toString());
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
        assertThat(Reloader.versionOf(file.toString())).isNotEqualTo(before);
    }

    private void failOnce() {
        if (attempts++ == 0) {
            throw new IllegalArgumentException("not valid yet");
        }
    }
}
