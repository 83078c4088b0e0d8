package io.ottla.protocol.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GivenSettings;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.keys.Reloader;
import io.ottla.protocol.sasl.Credentials;
import io.ottla.protocol.tls.Pem;
import io.ottla.protocol.tls.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReloadingSecurityTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "ec.crt, true",
        "expired.crt, false",
        "other-subject.crt, false",
        "other-host.crt, false",
        "rsa.crt, false"
    })
    void takesOnlyAUsableReplacement(String certificate, boolean taken) throws IOException {
        BrokerSettings settings = settings(Map.of());
        ReloadingSecurity security = load(settings);
        ListenerSecurity before = security.get();
        security.refresh(settings);
        assertThat(security.get()).isSameAs(before);

        Files.writeString(folder.resolve("key.pem"), TestKeys.text("ec.key", certificate));
        security.refresh(settings);

        assertThat(security.get() != before).isEqualTo(taken);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followsTheFilesThatReferencesName(boolean dynamic) throws Exception {
        Files.writeString(folder.resolve("tls.key"), TestKeys.text("rsa.key"));
        Files.writeString(folder.resolve("tls.crt"), TestKeys.text("rsa.crt"));
        Map<String, String> references = Map.of(
                "listener.name.ssl.ssl.keystore.key", "${dir:" + folder + ":tls.key}",
                "listener.name.ssl.ssl.keystore.certificate.chain", "${dir:" + folder + ":tls.crt}");
        Map<String, String> given = new HashMap<>(dynamic ? Map.of() : references);
        given.put("listeners", "SSL://127.0.0.1:0");
        given.put("config.providers", "dir");
        given.put("config.providers.dir.class", DirectoryConfigProvider.class.getName());
        BrokerSettings settings =
                BrokerSettings.of(GivenSettings.prepare(given)).withDynamic(Map.of(), dynamic ? references : Map.of());
        ReloadingSecurity security = load(settings);

        Files.delete(folder.resolve("tls.key"));
        security.refresh(settings);
        assertThat(security.isOutdated()).isTrue();
        assertThat(presented(security)).isEqualTo(Pem.certificates(TestKeys.text("rsa.crt")));

        Files.writeString(folder.resolve("tls.key"), TestKeys.text("ec.key"));
        Files.writeString(folder.resolve("tls.crt"), TestKeys.text("ec.crt"));
        security.refresh(settings);
        assertThat(security.isOutdated()).isFalse();
        assertThat(presented(security)).isEqualTo(Pem.certificates(TestKeys.text("ec.crt")));
    }

    private static List<X509Certificate> presented(ReloadingSecurity security) {
        return security.get().tls().orElseThrow().certificates().presented();
    }

    @Test
    void appliesSaslChangesWhileTheCertificateFileIsMissing() throws IOException {
        BrokerSettings settings = settings(Map.of());
        ReloadingSecurity security = load(settings);
        Files.delete(folder.resolve("key.pem"));

        security.refresh(settings.withDynamic(Map.of(), Map.of("sasl.enabled.mechanisms", "SCRAM-SHA-512")));

        assertThat(security.get().sasl().orElseThrow().enabled()).containsOnlyKeys("SCRAM-SHA-512");
    }

    @ParameterizedTest
    @CsvSource({"ssl.client.auth, NONE", "listener.name.sasl_ssl.ssl.client.auth, REQUIRED"})
    void asksSaslClientsForCertificatesOnlyByTheListenersSetting(String name, SslClientAuth expected)
            throws IOException {
        assertThat(load(settings(Map.of(name, "required")))
                        .get()
                        .tls()
                        .orElseThrow()
                        .clientAuth())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.enabled.mechanisms, GSSAPI, Kerberos",
        "sasl.enabled.mechanisms, OAUTHBEARER, sasl.oauthbearer.jwks.endpoint.url",
        "listener.name.sasl_ssl.plain.sasl.jaas.config, Module required hunter2;, malformed",
        "listener.name.sasl_ssl.plain.sasl.server.callback.handler.class, com.example.Ldap, not loaded",
        "principal.builder.class, com.example.Builder, not loaded",
        "ssl.cipher.suites, NONSENSE, ssl.cipher.suites"
    })
    void refusesWhatItCannotServe(String name, String value, String message) {
        assertThatThrownBy(() -> load(settings(Map.of(name, value))))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void retriesARefusedFileThatLooksUnchanged() throws IOException {
        BrokerSettings settings = settings(Map.of());
        ReloadingSecurity security = load(settings);
        String renewed = TestKeys.text("ec.key", "ec.crt");
        Path file = Files.writeString(folder.resolve("key.pem"), "x".repeat(renewed.length()));
        var modified = Files.getLastModifiedTime(file);
        security.refresh(settings);
        assertThat(security.isOutdated()).isTrue();

        Files.setLastModifiedTime(Files.writeString(file, renewed), modified);
        retry(security, settings);

        assertThat(security.isOutdated()).isFalse();
    }

    @Test
    void removesAnAuthorityWhileTheKeyStoreIsUnusable() throws IOException {
        Path trust = Files.writeString(folder.resolve("ca.pem"), TestKeys.text("rsa.crt", "other-subject.crt"));
        BrokerSettings settings = settings(Map.of("ssl.truststore.location", trust.toString()));
        ReloadingSecurity security = load(settings);
        Files.delete(folder.resolve("key.pem"));
        Files.writeString(trust, TestKeys.text("rsa.crt"));

        security.refresh(settings);

        assertThat(security.get().tls().orElseThrow().authorities()).hasSize(1);
    }

    @Test
    void trustsNobodyAtStartUntilTheDynamicTrustStoreIsBack() throws IOException {
        Path lost = folder.resolve("lost.pem");
        BrokerSettings settings = settings(
                Map.of("ssl.truststore.location", folder.resolve("key.pem").toString()));
        BrokerSettings stored = settings.withDynamic(
                Map.of(), Map.of("listener.name.sasl_ssl.ssl.truststore.location", lost.toString()));
        ReloadingSecurity security = load(settings);

        security.start(stored);
        retry(security, stored);
        assertThat(security.get().tls().orElseThrow().authorities()).isEmpty();

        Files.writeString(lost, TestKeys.text("ec.crt"));
        security.refresh(stored);
        assertThat(security.get().tls().orElseThrow().authorities()).hasSize(1);
    }

    @Test
    void removedUserStaysRemovedWhenTheSettingsKeyIsLost() throws IOException {
        String name = "listener.name.sasl_ssl.plain.sasl.jaas.config";
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
        BrokerSettings settings = settings(Map.of(name, module + "user_old=\"a\";"));
        String stored = settings.withKeyIn(List.of(folder)).toStored(name, module + "user_new=\"b\";");
        ReloadingSecurity security = load(settings);

        security.start(settings.withKeyIn(List.of()).withDynamic(Map.of(), Map.of(name, stored)));

        assertThat(security.get().sasl().orElseThrow().passwords().orElseThrow().knows("old"))
                .isFalse();
    }

    private static void retry(ReloadingSecurity security, BrokerSettings settings) {
        for (int i = 0; i < Reloader.REFRESHES_PER_RETRY; i++) {
            security.refresh(settings);
        }
    }

    private BrokerSettings settings(Map<String, String> more) throws IOException {
        Path file = Files.writeString(folder.resolve("key.pem"), TestKeys.text("rsa.key", "rsa.crt"));
        Map<String, String> all = new HashMap<>(Map.of(
                "listeners",
                "SASL_SSL://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "ssl.keystore.location",
                file.toString()));
        all.putAll(more);
        return BrokerSettings.of(all);
    }

    private static ReloadingSecurity load(BrokerSettings settings) {
        return new ReloadingSecurity(
                settings.listeners().get(0), settings, new Credentials(() -> SecurityImage.EMPTY, settings));
    }
}
