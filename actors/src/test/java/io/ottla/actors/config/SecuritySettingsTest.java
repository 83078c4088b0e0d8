package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecuritySettingsTest {
    private static final String SECRET = "listener.name.a.ssl.key.password";

    @Test
    void namesTheInterBrokerSettingsAsWithoutEffect() {
        Map<String, String> given =
                Map.of("security.inter.broker.protocol", "SASL_SSL", "sasl.mechanism.inter.broker.protocol", "PLAIN");

        assertThat(BrokerSettings.of(given).noEffect()).containsOnlyKeys(given.keySet());
    }

    @Test
    void prefersTheMechanismsValueThenTheListeners() {
        String name = "connections.max.reauth.ms";
        BrokerSettings settings = BrokerSettings.of(
                Map.of(name, "1", "listener.name.a." + name, "2", "listener.name.a.scram-sha-256." + name, "3"));

        assertThat(settings.forMechanism("B", "SCRAM-SHA-256").getLong(name)).isEqualTo(1);
        assertThat(settings.forMechanism("A", "PLAIN").getLong(name)).isEqualTo(2);
        assertThat(settings.forMechanism("A", "SCRAM-SHA-256").getLong(name)).isEqualTo(3);
    }

    @Test
    void storesSecretsSoThatOnlyTheirBrokerReadsThem(@TempDir Path own, @TempDir Path other) throws IOException {
        String stored = broker(own).toStored(SECRET, "hunter2");

        assertThat(stored).doesNotContain("hunter2");
        assertThat(read(own, stored)).contains("hunter2");
        assertThat(read(other, stored)).isEmpty();
        assertThat(broker(own).toStored("ssl.client.auth", "none")).isEqualTo("none");
    }

    @Test
    void readsSecretsThatAnOlderVersionStoredInClear(@TempDir Path folder) {
        assertThat(read(folder, "hunter2")).contains("hunter2");
    }

    private static Optional<String> read(Path folder, String stored) {
        return broker(folder)
                .withDynamic(Map.of(), Map.of(SECRET, stored))
                .forListener("A")
                .findSecret("ssl.key.password");
    }

    private static BrokerSettings broker(Path folder) {
        return BrokerSettings.defaults().withKeyIn(List.of(folder));
    }
}
