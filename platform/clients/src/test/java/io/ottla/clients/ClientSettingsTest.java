package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientSettingsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @Test
    void refusesAMissingStoreOnlyWithTls(@TempDir Path folder) {
        String missing = folder.resolve("missing.jks").toString();
        check("PLAINTEXT", "ssl.truststore.location", missing);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check("SSL", "ssl.truststore.location", missing))
                .withMessageStartingWith("ssl.truststore.location");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check("SSL", "ssl.keystore.location", missing))
                .withMessageStartingWith("ssl.keystore.location");
    }

    @Test
    void refusesAMalformedJaasLineWithoutQuotingIt() {
        check("SASL_SSL", "sasl.jaas.config", PLAIN + "username=\"a\" password=\"b\";");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check("SASL_PLAINTEXT", "sasl.jaas.config", PLAIN + "password=my secret;"))
                .withMessageStartingWith("sasl.jaas.config")
                .withMessageNotContaining("secret");
    }

    private static void check(String protocol, String name, String value) {
        ClientSettings.check(new AbstractConfig(
                ClientSettings.definition(), Map.of("security.protocol", protocol, name, value), false));
    }
}
