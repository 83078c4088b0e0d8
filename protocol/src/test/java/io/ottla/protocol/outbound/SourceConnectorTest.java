package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.protocol.outbound.connection.KafkaConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceConnectorTest {
    private static final long LATER_MS = SourceConnector.RELOAD_AFTER_MS + 1;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsItsTrustStoreUntilAUsableOneReplacesIt(boolean inUse) throws IOException {
        byte[] authorities = Files.readAllBytes(Path.of(System.getProperty("java.home"), "lib/security/cacerts"));
        Path store = folder.resolve("authorities");
        Map<String, String> settings = Map.of("security.protocol", "SSL", "ssl.truststore.location", store.toString());
        try (SourceConnector source = new SourceConnector("east", () -> settings)) {
            assertThatThrownBy(() -> source.current(0, inUse)).isInstanceOf(IllegalArgumentException.class);
            Files.write(store, authorities);
            KafkaConnector first = source.current(0, inUse);
            assertThat(source.current(LATER_MS - 1, inUse)).isSameAs(first);

            Files.writeString(store, "half of a file");
            assertThat(source.current(LATER_MS, inUse)).isSameAs(first);

            Files.write(store, authorities);
            assertThat(source.current(2 * LATER_MS, inUse)).isNotSameAs(first);
        }
    }
}
