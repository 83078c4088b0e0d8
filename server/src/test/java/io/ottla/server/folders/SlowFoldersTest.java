package io.ottla.server.folders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SlowFoldersTest {
    @Test
    void namesTheFoldersAgainWhileTheWorkHangs() {
        List<String> lines = new CopyOnWriteArrayList<>();
        SlowFolders slow = new SlowFolders(List.of(Path.of("volume")), Duration.ofMillis(10), lines::add);

        String result = slow.during(() -> {
            await().until(() -> lines.size() > 1);
            return "open";
        });

        assertThat(result).isEqualTo("open");
        assertThat(lines.get(1)).contains("the start has waited", "[volume]");
    }
}
