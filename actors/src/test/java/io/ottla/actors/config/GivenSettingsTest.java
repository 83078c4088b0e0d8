package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GivenSettingsTest {
    @TempDir
    Path folder;

    @Test
    void resolvesEnvironmentFileAndDirectoryReferences() throws IOException {
        Path file = Files.writeString(folder.resolve("values"), "n=6\r\n", StandardCharsets.UTF_16);
        Files.writeString(folder.resolve("rack"), "r$7\n");

        assertThat(provided("num.partitions", "${file:" + file + ":n}").getInt("num.partitions"))
                .isEqualTo(6);
        assertThat(provided("broker.rack", "eu-${dir:" + folder + ":rack}").getString("broker.rack"))
                .isEqualTo("eu-r$7");
        BrokerSettings settings = provided("broker.rack", "${env:PATH}");
        assertThat(settings.getString("broker.rack")).isEqualTo(System.getenv("PATH"));
        assertThat(settings.ignored()).isEmpty();
        assertThat(settings.noEffect()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${env:OTTLA_UNDEFINED}", "${vault:a:b}", "${file:/no/such/file:k}", "${RACK}"})
    void refusesAnUnresolvedReference(String reference) {
        assertThatThrownBy(() -> provided("broker.rack", reference))
                .isInstanceOf(SettingsException.class)
                .hasMessageStartingWith("broker.rack");
    }

    @Test
    void hidesAnInvalidProvidedValue() throws IOException {
        Path file = Files.writeString(folder.resolve("values"), "n=hunter2");

        assertThatThrownBy(() -> provided("num.partitions", "${file:" + file + ":n}"))
                .hasMessageContaining("num.partitions")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void dropsEmptyValuesUnlessTheyHaveAMeaning() {
        assertThat(GivenSettings.prepare(Map.of(
                        "broker.rack",
                        "",
                        "num.partitions",
                        " ",
                        "advertised.listeners",
                        "",
                        "log.dir",
                        ",",
                        "log.cleanup.policy",
                        "",
                        "log.dirs",
                        ",a, b,")))
                .isEqualTo(Map.of("log.cleanup.policy", "", "log.dirs", "a,b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "port",
                "advertised.host.name",
                "offsets.commit.required.acks",
                "controlled.shutdown.max.retries",
                "leader.imbalance.per.broker.percentage",
                "password.encoder.secret",
                "auto.include.jmx.reporter",
                "client.quota.callback.static.produce",
                "opa.authorizer.url",
                "ranger.plugin.kafka.service.name",
                "oauth.token.endpoint.uri"
            })
    void reportsRemovedAndPluginSettingsAsIgnored(String name) {
        assertThat(BrokerSettings.of(Map.of(name, "1")).ignored()).containsOnlyKeys(name);
    }

    @Test
    void acceptsAnyNameButATypingErrorBesideAPluginClass() {
        assertThat(BrokerSettings.of(Map.of("metric.reporters", "com.acme.R", "acme.url", "x"))
                        .ignored())
                .containsOnlyKeys("acme.url");
        assertThatThrownBy(() -> BrokerSettings.of(Map.of("metric.reporters", "com.acme.R", "num.partition", "3")))
                .hasMessageContaining("did you mean num.partitions");
    }

    private static BrokerSettings provided(String name, String value) {
        String classes = "org.apache.kafka.common.config.provider.";
        return BrokerSettings.of(GivenSettings.prepare(Map.of(
                "config.providers",
                "env, file,dir",
                "config.providers.env.class",
                classes + "EnvVarConfigProvider",
                "config.providers.file.class",
                classes + "FileConfigProvider",
                "config.providers.dir.class",
                classes + "DirectoryConfigProvider",
                name,
                value)));
    }

    @Test
    void followsOnlyTheFilesOfKeysAndCertificates() throws IOException {
        Path file = Files.writeString(folder.resolve("value"), "old");
        BrokerSettings key = provided("ssl.keystore.key", "${dir:" + folder + ":value}");
        BrokerSettings password = provided("ssl.keystore.password", "${dir:" + folder + ":value}");

        Files.writeString(file, "new");

        assertThat(key.findSecret("ssl.keystore.key")).contains("new");
        assertThat(password.findSecret("ssl.keystore.password")).contains("old");
        assertThat(provided("ssl.keystore.key", "${env:PATH}").given()).containsValue(System.getenv("PATH"));
    }

    @Test
    void keepsReferencesOfUnusedSettingsAndPasswordsThatLookLikeOne() {
        Map<String, String> given = Map.of(
                "confluent.license",
                "${securepass:/missing:license}",
                "ssl.keystore.password",
                "${file:/missing:password}");

        assertThat(GivenSettings.prepare(given)).isEqualTo(given);
    }
}
