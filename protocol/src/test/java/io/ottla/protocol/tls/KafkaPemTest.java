package io.ottla.protocol.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaPemTest {
    @ParameterizedTest
    @CsvSource({"rsa-pkcs1.key, rsa.crt, UTF-8", "ec.key, ec.crt, UTF-16LE", "ec-aes.key, ec.crt, UTF-8"})
    void kafkaReadsTheConvertedFile(String key, String certificate, String encoding, @TempDir Path folder)
            throws Exception {
        String text = "\uFEFF" + TestKeys.text("namesake.crt", certificate, key).replace("\n", "\r\n");
        String file = Files.write(folder.resolve("http.pem"), text.getBytes(Charset.forName(encoding)))
                .toString();
        Map<String, String> settings = KafkaPem.inline(
                Map.of("ssl.keystore.location", file, "ssl.key.password", "secret", "ssl.truststore.location", file));

        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
            KeyStore keys = factory.keystore();
            assertThat(keys.getCertificateChain(keys.aliases().nextElement()))
                    .containsExactlyElementsOf(Pem.certificates(TestKeys.text(certificate)));
            assertThat(factory.truststore().size()).isEqualTo(2);
        }
    }

    @Test
    void leavesOtherStoresToKafka(@TempDir Path folder) throws Exception {
        Path file = Files.write(folder.resolve("http.p12"), new byte[] {0x30, 0});
        Map<String, String> settings = Map.of("ssl.keystore.location", file.toString(), "ssl.keystore.password", "x");

        assertThat(KafkaPem.inline(settings)).isEqualTo(settings);
    }
}
