package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.mirror.link.admin.Link;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a key the Kerberos login fails before it calls a KDC or the source. */
class SourceClusterTest {
    private static final String KRB5_CONF = "java.security.krb5.conf";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "'', is not a Kerberos keytab",
        "68656c6c6f, is not a Kerberos keytab",
        "050200000040, is cut short",
        "0502, has no usable key for the link's principal"
    })
    void namesWhatIsWrongWithAKeytab(String bytes, String fault) throws IOException {
        Files.write(folder.resolve("private-name"), HexFormat.of().parseHex(bytes));

        assertRefusal().contains("the link's keytab " + fault).doesNotContain("private-name");
    }

    @Test
    void namesAMissingKeytab() {
        assertRefusal().contains("the link's keytab is not a readable file").doesNotContain("private-name");
    }

    @Test
    void namesAMissingKerberosConfiguration() {
        System.setProperty(KRB5_CONF, folder.resolve("krb5.conf").toString());
        try {
            assertRefusal().contains(folder.resolve("krb5.conf") + " is not a readable file");
        } finally {
            System.clearProperty(KRB5_CONF);
        }
    }

    private AbstractStringAssert<?> assertRefusal() {
        Map<String, String> connection = Map.of(
                "bootstrap.servers",
                "127.0.0.1:1",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab=\"%s\" principal=\"private-name@OTTLA.TEST\";"
                        .formatted(folder.resolve("private-name")));
        Link link = new Link("east", Map.of(), Set.of());
        return assertThatThrownBy(() -> SourceCluster.open(link, connection, Duration.ofSeconds(30)))
                .message();
    }
}
