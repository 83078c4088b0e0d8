package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
}
