package io.ottla.mirror.link;

import io.ottla.keys.KerberosFiles;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** Finds out why a link got no Kerberos ticket. The JDK's own message names a password prompt, whatever is wrong with a keytab. */
final class TicketFailures {
    private TicketFailures() {}

    /** The cause and the way out, without the value of any of the link's settings. Blocks. */
    static String cause(Map<String, String> connection) {
        return KerberosFiles.configFault()
                .or(() -> Optional.ofNullable(connection.get(SaslConfigs.SASL_JAAS_CONFIG))
                        .flatMap(TicketFailures::keytabFault))
                .orElse("check that the KDC answers, that it knows the link's principal with this key, and krb5.conf");
    }

    private static Optional<String> keytabFault(String jaas) {
        try {
            Map<String, ?> options = JaasContext.loadClientContext(
                            Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)))
                    .configurationEntries()
                    .get(0)
                    .getOptions();
            if (options.get("keyTab") instanceof String file && options.get("principal") instanceof String name) {
                return KerberosFiles.keytabFault(
                                KerberosFiles.keytab(file), new KerberosPrincipal(name), "the link's principal")
                        .map(fault -> "the link's keytab " + fault);
            }
            return Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.of("the link's principal or keytab is malformed; write NAME@REALM and a path");
        }
    }
}
