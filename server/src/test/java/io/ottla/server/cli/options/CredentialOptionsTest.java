package io.ottla.server.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.cli.command.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CredentialOptionsTest {
    @Test
    void aLoginReplacesOauthAndKeepsProviderReferences(@TempDir Path folder) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "tea");
        Path config = Files.writeString(
                folder.resolve("client.properties"),
                "sasl.mechanism=OAUTHBEARER\nsasl.login.callback.handler.class=a.B\nssl.truststore.type=${env:type}\n");

        CredentialOptions options = CommandLine.populateCommand(
                new CredentialOptions(),
                "--login=bob",
                "--login-password-file=" + password,
                "--client-config=" + config);

        assertThat(options.settings())
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry("ssl.truststore.type", "${env:type}")
                .doesNotContainKey("sasl.login.callback.handler.class");
    }

    @Test
    void acceptsBlankLinesAfterAPasswordAndALowerCaseStoreType(@TempDir Path folder) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "green tea\r\n  \r\n");
        Path config = Files.writeString(folder.resolve("client.properties"), "ssl.truststore.type=pem\n");

        CredentialOptions options = CommandLine.populateCommand(
                new CredentialOptions(),
                "--login=bob",
                "--login-password-file=" + password,
                "--client-config=" + config);

        assertThat(options.settings()).containsEntry("ssl.truststore.type", "PEM");
        assertThat(ClientSecurity.userInfo(options.settings())).contains("bob:green tea");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:9092", "localhost:19092,127.0.0.2:9093", "[::1]:9092"})
    void brokersOnLoopbackKeepTheDefaultRegistry(String brokers) {
        assertThat(new RegistryAddress().url(new CredentialOptions(), Optional.of(brokers), any -> Optional.empty()))
                .isEqualTo("http://127.0.0.1:8080");
    }

    @Test
    void aTunnelToAnotherClusterDoesNotGetTheDefaultRegistry() {
        assertThatThrownBy(() -> new RegistryAddress()
                        .url(new CredentialOptions(), Optional.of("127.0.0.1:19092"), any -> Optional.of(false)))
                .hasMessageContainingAll("127.0.0.1:19092", "--url");
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1:9092", "127.0.0.1:9092,192.0.2.1:9092"})
    void brokersElsewhereHaveTheDefaultRegistryOnlyIfItIsTheirs(String brokers) {
        assertThat(new RegistryAddress().url(new CredentialOptions(), Optional.of(brokers), any -> Optional.of(true)))
                .isEqualTo("http://127.0.0.1:8080");
        assertThatThrownBy(() -> new RegistryAddress()
                        .url(new CredentialOptions(), Optional.of(brokers), any -> Optional.empty()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll(brokers, "--url", "schema.registry.url");
    }

    @Test
    void theRegistryOfAClientConfigGetsItsOwnLoginAndNotTheBrokers(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("client.properties"), """
                schema.registry.url=https://registry.example
                basic.auth.user.info=a:b
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="c" password="d";
                """);
        CredentialOptions options =
                CommandLine.populateCommand(new CredentialOptions(), "--client-config", config.toString());

        String url = new RegistryAddress().url(options, Optional.of("192.0.2.1:9092"), any -> Optional.empty());

        assertThat(url).isEqualTo("https://registry.example");
        assertThat(RegistryAccess.ofClientConfig(options, URI.create(url))
                        .orElseThrow()
                        .authorization())
                .contains("Basic YTpi");
    }

    @Test
    void theRegistryOfAClientConfigBelongsToItsBrokers(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(
                folder.resolve("client.properties"),
                "bootstrap.servers=a:9092,b:9092\nschema.registry.url=http://a:8080");
        CredentialOptions options = CommandLine.populateCommand(new CredentialOptions(), "--client-config=" + config);

        assertThat(new RegistryAddress().url(options, Optional.of("b:9092"), any -> Optional.empty()))
                .isEqualTo("http://a:8080");
        assertThat(new RegistryAddress().url(options, Optional.of("localhost:9092"), any -> Optional.empty()))
                .isEqualTo("http://127.0.0.1:8080");
        assertThatThrownBy(() ->
                        new RegistryAddress().url(options, Optional.of("127.0.0.1:24092"), any -> Optional.empty()))
                .hasMessageContaining("--url");
    }

    @Test
    void aLoginReplacesTheRegistrysCredentialsInTheFile(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(
                folder.resolve("client.properties"),
                "schema.registry.url=http://admin:x@a:8080\nbasic.auth.user.info=admin:x");
        CredentialOptions options = CommandLine.populateCommand(
                new CredentialOptions(),
                "--login=bob",
                "--login-password-file=" + Files.writeString(folder.resolve("password"), "tea"),
                "--client-config=" + config);

        assertThat(options.settings().values()).noneMatch(value -> value.contains("admin"));
    }
}
