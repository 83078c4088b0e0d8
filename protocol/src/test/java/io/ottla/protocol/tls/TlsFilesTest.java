package io.ottla.protocol.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.Sizes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsFilesTest {
    @TempDir
    Path folder;

    @Test
    void decryptsAKeyWhosePasswordIsNotAscii() throws Exception {
        assertThat(Pem.privateKey(TestKeys.text("ec-utf8.key"), Optional.of("s\u00fc\u00df\u20ac"))
                        .getAlgorithm())
                .isEqualTo("EC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "rsa-pkcs1", "rsa-pkcs1-aes", "ec", "ec-sec1-des3", "ec-aes", "ec-des3", "ec-pbes1"})
    void readsEveryKeyFormatFromSettingsAndFindsItsCertificate(String key) throws Exception {
        for (String lineBreak : List.of("\n", " ", "", "\\n", " \\\n")) {
            TlsFiles.Keys keys = keys(Map.of(
                    "ssl.keystore.key", TestKeys.text(key + ".key").replace("\n", lineBreak),
                    "ssl.keystore.certificate.chain",
                            TestKeys.text("rsa.crt", "ec.crt").replace("\n", lineBreak),
                    "ssl.key.password", "secret"));

            assertThat(keys.certificates()).isEqualTo(Pem.certificates(TestKeys.text(key.split("-")[0] + ".crt")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileSavedOnWindows(String encoding) throws IOException {
        String text = "\uFEFFBag Attributes\n" + TestKeys.text("ec.crt", "ec.key");
        Path file = Files.write(
                folder.resolve("my key.pem"), text.replace("\n", " \r\n").getBytes(Charset.forName(encoding)));

        assertThat(keys(Map.of("ssl.keystore.location", file.toString())).certificates())
                .hasSize(1);
    }

    @Test
    void readsAFileUpToTheLimit() throws Exception {
        String name = folder.resolve("large.pem").toString();
        Sizes.ofLimit("tls.TlsFiles", "MAX_FILE_BYTES", (bytes, within) -> {
            try (RandomAccessFile file = new RandomAccessFile(name, "rw")) {
                file.setLength(bytes);
            }
            if (within) {
                assertThat(TlsFiles.read(name).length).isEqualTo(bytes);
            } else {
                assertThatThrownBy(() -> TlsFiles.read(name))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("at most 16 MiB");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void readsKeyStores(String type) throws Exception {
        List<X509Certificate> chain = Pem.certificates(TestKeys.text("rsa.crt"));
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(
                "a",
                Pem.privateKey(TestKeys.text("rsa.key"), Optional.empty()),
                "secret".toCharArray(),
                chain.toArray(new X509Certificate[0]));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, "secret".toCharArray());
        String file = Files.write(folder.resolve("store"), bytes.toByteArray()).toString();

        assertThat(keys(Map.of("ssl.keystore.location", file, "ssl.keystore.password", "secret"))
                        .certificates())
                .isEqualTo(chain);
        assertThatThrownBy(() -> keys(Map.of("ssl.keystore.location", file, "ssl.keystore.password", "other")))
                .hasMessageContaining("ssl.keystore.password is wrong");
    }

    @ParameterizedTest
    @CsvSource({
        "ec-aes.key ec.crt, hunter2, check ssl.key.password",
        "rsa-pkcs1-aes.key rsa.crt, '', set ssl.key.password",
        "rsa.key ec.crt, '', no certificate matches",
        "secp256k1.key ec.crt, '', named curve P-256",
        "ec-explicit.key ec.crt, '', named curve P-256",
        "rsa.key, '', add the certificate",
        "rsa.crt, '', add the key"
    })
    void namesTheFileAndTheWayOut(String parts, String password, String advice) throws IOException {
        String file = Files.writeString(folder.resolve("key.pem"), TestKeys.text(parts.split(" ")))
                .toString();

        assertThatThrownBy(() -> keys(Map.of("ssl.keystore.location", file, "ssl.key.password", password)))
                .hasMessageContainingAll(file, advice)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "expired.crt ec.crt, ec.crt",
        "namesake.crt ec.crt, ec.crt",
        "namesake.crt rsa.crt issued.crt, issued.crt rsa.crt",
        "trusted.crt, ec.crt"
    })
    void buildsTheChainFromValidCertificatesAndTheirSigners(String given, String chain) throws Exception {
        assertThat(Certificates.chain(Pem.privateKey(TestKeys.text("ec.key"), Optional.empty()), certificates(given)))
                .isEqualTo(certificates(chain));
    }

    @Test
    void trustsAPkcs7BundleAsTextAndAsDer() throws Exception {
        String text = TestKeys.text("bundle.p7b");
        for (byte[] content : List.of(
                text.getBytes(UTF_8),
                text.replace("PKCS7", "CERTIFICATE").getBytes(UTF_8),
                Base64.getMimeDecoder().decode(text.replaceAll("-----.*", "")))) {
            String file = Files.write(folder.resolve("ca.p7b"), content).toString();
            X509TrustManager trust =
                    (X509TrustManager) new TlsFiles(BrokerSettings.of(Map.of("ssl.truststore.location", file)))
                            .trust()
                            .getTrustManagers()[0];

            assertThat(trust.getAcceptedIssuers()).containsExactlyInAnyOrderElementsOf(certificates("ec.crt rsa.crt"));
        }
    }

    @Test
    void readsAPkcs12FileThatWasExportedWithoutAPassword() throws Exception {
        Path file = Files.write(
                folder.resolve("key.pfx"), Base64.getMimeDecoder().decode(TestKeys.text("no-password.p12.base64")));

        assertThat(keys(Map.of("ssl.keystore.location", file.toString())).certificates())
                .isEqualTo(certificates("ec.crt"));
    }

    @Test
    void saysThatAStoreIsEmpty(@TempDir Path secret) throws Exception {
        Path file = Files.createFile(secret.resolve("keystore.p12"));

        assertThatThrownBy(() -> keys(Map.of("ssl.keystore.location", file.toString())))
                .hasMessageEndingWith("keystore.p12: it is empty");
    }

    @Test
    void asksToConvertAnSshKey() {
        assertThatThrownBy(() -> Pem.privateKey("-----BEGIN OPENSSH PRIVATE KEY-----", Optional.empty()))
                .hasMessageContaining("convert it");
    }

    private static List<X509Certificate> certificates(String files) throws Exception {
        return Pem.certificates(TestKeys.text(files.split(" ")));
    }

    private static TlsFiles.Keys keys(Map<String, String> settings) {
        return new TlsFiles(BrokerSettings.of(settings)).keys();
    }
}
