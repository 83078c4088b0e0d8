package io.ottla.mirror.link;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.clients.ClusterClients;
import io.ottla.keys.LateTokenLogin;
import io.ottla.keys.ReloadingEngines;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.watch.SourceWatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/** A connection to the source of a link. Its errors never quote a security setting. */
public final class SourceCluster implements AutoCloseable {
    private final ClusterClients clients;
    private final Admin admin;
    private final String address;

    private SourceCluster(ClusterClients clients, Admin admin, String address) {
        this.clients = clients;
        this.admin = admin;
        this.address = address;
    }

    /** Connects with the link's {@link #connection} settings. */
    public static SourceCluster open(Link link, Map<String, String> connection, Duration timeout) {

        String address = connection.getOrDefault(LinkSettings.BOOTSTRAP, "");
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("ssl.engine.factory.class", ReloadingEngines.class);
        String mechanism = connection.getOrDefault("sasl.mechanism", "GSSAPI").strip();
        if (mechanism.equals("GSSAPI")) {
            settings.put("sasl.login.class", LateKerberosLogin.class);
        } else if (mechanism.equals("OAUTHBEARER")) {
            settings.put("sasl.login.class", LateTokenLogin.class);
            LateTokenLogin.allowUrlOf(connection);
        }
        try {
            ClusterClients clients = new ClusterClients(address, settings);
            return new SourceCluster(clients, clients.admin("ottla-mirror-" + link.name(), timeout), address);
        } catch (RuntimeException e) {
            if (isLogin(e)) {
                throw new KafkaException(
                        mechanism.equals("OAUTHBEARER")
                                ? "cannot get a token for " + address
                                        + ": check the token URL and the client's credentials, and see the node's log"
                                : "cannot get a Kerberos ticket for " + address + ": "
                                        + TicketFailures.cause(connection),
                        e);
            }
            throw new InvalidConfigurationException(
                    "cannot create a client for " + address + " (" + rootType(e)
                            + "): check the address, the security settings, and the files that they name",
                    e);
        }
    }

    /** The address and security settings among a link's resolved settings. */
    public static Map<String, String> connection(Supplier<Map<String, String>> resolved) {
        try {
            Map<String, String> settings = new HashMap<>(resolved.get());
            settings.keySet().removeIf(name -> !LinkSettings.isConnection(name));
            return settings;
        } catch (ConfigException refused) {
            throw new InvalidConfigurationException(String.valueOf(refused.getMessage()), refused);
        } catch (RuntimeException e) {
            throw new InvalidConfigurationException(
                    "cannot resolve a reference in the link's settings: check it and the nodes' config.providers", e);
        }
    }

    private static boolean isLogin(@Nullable Throwable failure) {
        return failure != null && (failure instanceof LoginException || isLogin(failure.getCause()));
    }

    private static String rootType(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure.getClass().getSimpleName() : rootType(cause);
    }

    public String id() {
        try {
            return Objects.toString(result(admin.describeCluster().clusterId()), "");
        } catch (AuthenticationException e) {
            throw new KafkaException(
                    "cannot log in to the source at " + address + ": check the link's credentials and trust store", e);
        } catch (KafkaException e) {
            throw new KafkaException(
                    "cannot reach the source at " + address + ": check the address and security.protocol", e);
        }
    }

    /** The source, after a check that it is the expected cluster. */
    public LinkAdmin checked(String expectedId) {
        String found = id();
        if (!found.equals(expectedId)) {
            throw new InvalidRequestException("cluster " + found + " answers at " + address
                    + ", but the source is cluster " + expectedId + ": correct bootstrap.servers");
        }
        return new LinkAdmin(admin);
    }

    /** Like {@link #checked}, but returns the source for a comparison of records. */
    public SourceWatch.Source watched(String expectedId) {
        return new SourceWatch.Source(checked(expectedId), clients);
    }

    /** Any thread may call this. Waiting requests fail at once. */
    @Override
    public void close() {
        admin.close(Duration.ZERO);
        clients.close();
    }
}
