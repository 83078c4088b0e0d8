package io.ottla.actors.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataImage;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkPolicyTest {
    @ParameterizedTest
    @CsvSource({
        "sasl.login.class, com.example.Login, false, false",
        "sasl.mechanisms, PLAIN, false, false",
        "sasl.jaas.config, my.Module required;, false, false",
        "sasl.kerberos.kinit.cmd, /bin/true, false, false",
        "sasl.kerberos.service.name, kafka, true, false",
        "config.providers, file, false, false",
        "ssl.truststore.location, trust.jks, true, false",
        "ssl.key.password, ${env:KEY}, true, false",
        "bootstrap.servers, other:9092, true, false",
        "ottla.mirror.follow.cuts, true, true, true"
    })
    void limitsAnonymousCallers(String name, String value, boolean local, boolean remote) throws IOException {
        assertThat(allows(name, value, InetAddress.getLoopbackAddress())).isEqualTo(local);
        assertThat(allows(name, value, InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, 77})))
                .isEqualTo(remote);
    }

    @Test
    void aKerberosLoginUsesTheNodesFiles() {
        Map<String, String> given = Map.of(
                "sasl.jaas.config", "com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;");

        assertThat(LinkPolicy.fault(given)).isEmpty();
        assertThat(LinkPolicy.needsTrust(given.keySet(), given, Map.of())).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.engine.factory.class, false",
        "\"ssl.engine.factory.clas\\163\", false",
        "\"security\\56providers\", false",
        "\"\\security.providers\", false",
        "clientId, true"
    })
    void aTokenLoginNamesNoClassInAnySpelling(String option, boolean allowed) {
        String entry = LinkTokens.MODULE + " required " + option + "=\"com.example.Own\";";

        assertThat(LinkPolicy.fault(Map.of("sasl.jaas.config", entry)).isEmpty())
                .isEqualTo(allowed);
    }

    private static boolean allows(String name, String value, InetAddress from) {
        Map<String, String> given = Map.of(name, value);
        return LinkPolicy.fault(given).isEmpty()
                && (LinkPolicy.isNode(from, MetadataImage.EMPTY)
                        || LinkPolicy.needsTrust(Set.of(name), given, Map.of("sasl.jaas.config", "x"))
                                .isEmpty());
    }
}
