package io.ottla.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TierSettings;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreUrlTest {
    @TempDir
    Path parent;

    private static ObjectStore open(String url) throws IOException {
        BrokerSettings settings = BrokerSettings.of(Map.of(TierSettings.SYSTEM_ENABLE, "true", TierSettings.URL, url));
        return StoreUrl.open(settings, (uri, same) -> {
            throw new IOException("S3 at " + uri);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "file://, tier, tier",
        "file:, tier/, tier",
        "FILE://localhost, tier, tier",
        "'', tier, tier",
        "' file://', 'tier ', tier",
        "file://, my tier, my tier",
        "file://, my%20tier, my tier",
        "file://, 100%+more, 100%+more",
        "file://, a#b?c, a#b?c"
    })
    void aFolderIsFoundAsPeopleWriteIt(String before, String written, String name) throws IOException {
        Path folder = Files.createDirectory(parent.resolve(name));

        try (ObjectStore store = open(before + parent + "/" + written)) {
            store.put("object", Content.of(new byte[3]));
        }

        assertThat(folder.resolve("object")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "file://mnt/tier, three slashes",
        "tier, names no kind of store",
        "https://key:secret@host/bucket, names no kind of store",
        "s3://key:secret@bucket/|, is malformed",
        "S3://bucket/my tier, S3 at s3://bucket/my%20tier"
    })
    void anyOtherUrlGoesToS3OrIsExplainedWithoutRepeatingIt(String url, String message) {
        assertThatThrownBy(() -> open(url)).hasMessageContaining(message).hasMessageNotContaining("secret");
    }
}
