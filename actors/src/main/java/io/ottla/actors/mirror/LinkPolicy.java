package io.ottla.actors.mirror;

import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Limits what the settings of a link may make a node do, because they arrive over the network. */
public final class LinkPolicy {
    private static final String JAAS = "sasl.jaas.config";
    /** This module reads a keytab or the ticket cache of a node. */
    private static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

    private static final Pattern ALLOWED = Pattern.compile(
            "security\\.protocol|sasl\\.(mechanism|jaas\\.config)"
                    + "|sasl\\.kerberos\\.(service\\.name|min\\.time\\.before\\.relogin|ticket\\.renew\\.(jitter|window\\.factor))"
                    + "|ssl\\.(protocol|enabled\\.protocols|cipher\\.suites|endpoint\\.identification\\.algorithm|key\\.password"
                    + "|(key|trust)store\\.(type|location|password)|keystore\\.(key|certificate\\.chain)|truststore\\.certificates)");
    private static final Pattern LOGIN = Pattern.compile(
            "(?s)\\s*(\\$\\{[^}]*}\\s*|org\\.apache\\.kafka\\.common\\.security\\.(plain\\.Plain|scram\\.Scram)LoginModule\\s.*|"
                    + Pattern.quote(KERBEROS) + "\\s.*|" + Pattern.quote(LinkTokens.MODULE) + "\\s.*)");

    private LinkPolicy() {}

    /** Why nobody may give a link these values. Only the address and the security settings reach a Kafka client. */
    public static Optional<String> fault(Map<String, String> given) {
        for (String name : given.keySet()) {
            if (name.startsWith("config.providers")) {
                return Optional.of(
                        "A link uses the config providers of the nodes. Move config.providers to their settings.");
            }
            if (LinkSettings.isSecurity(name)
                    && !ALLOWED.matcher(name).matches()
                    && !LinkTokens.NAMES.matcher(name).matches()) {
                return Optional.of("A link cannot have '" + name + "'. See docs/mirror.md for the allowed names.");
            }
        }
        return Optional.ofNullable(given.get(JAAS))
                .filter(LOGIN.asMatchPredicate().negate())
                .map(login -> JAAS
                        + " must name Kafka's PlainLoginModule, ScramLoginModule or OAuthBearerLoginModule,"
                        + " or the JDK's Krb5LoginModule.")
                .or(() -> LinkTokens.classFault(given));
    }

    /** Whether the address is of a node's machine. As a last resort it resolves the nodes' host names. */
    public static boolean isNode(InetAddress address, MetadataImage image) {
        return isLocal(address)
                || image.nodes().values().stream()
                        .anyMatch(broker -> resolvesTo(broker.control().host(), address));
    }

    private static boolean resolvesTo(String host, InetAddress address) {
        try {
            return List.of(InetAddress.getAllByName(host)).contains(address);
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }

    /**
     * Why a change needs a caller who is authenticated or on a node's machine.
     *
     * @param changed the names that are set or deleted
     * @param given the new values
     * @param stored the link's settings so far
     */
    public static Optional<String> needsTrust(
            Set<String> changed, Map<String, String> given, Map<String, String> stored) {
        // Another address or protocol could reveal the stored credentials.
        boolean hasCredentials = stored.keySet().stream().anyMatch(LinkSettings::isSecurity);
        for (String name : changed) {
            String value = given.getOrDefault(name, "");
            boolean redirects =
                    hasCredentials && (LinkSettings.isSecurity(name) || name.equals(Links.BOOTSTRAP_SERVERS));
            boolean usesNode = value.contains("${")
                    || value.contains(KERBEROS)
                    || value.contains(LinkTokens.MODULE)
                    || name.equals(LinkTokens.URL)
                    || name.endsWith(".location");
            if (redirects || usesNode) {
                return Optional.of("'" + name + "' would use files or secrets of the nodes."
                        + " Authenticate, or run the command on a node.");
            }
        }
        return Optional.empty();
    }
}
