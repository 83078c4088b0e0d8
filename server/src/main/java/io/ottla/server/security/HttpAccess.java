package io.ottla.server.security;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.keys.TokenRules;
import io.ottla.protocol.Broker;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.sasl.IssuerTls;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.listeners.AdvertisedAddresses;
import io.ottla.server.listeners.InternalListener;
import io.ottla.server.options.NodeSettings;
import io.ottla.web.FrontAccess;
import io.ottla.web.Gate;
import io.ottla.web.access.AccessGate;
import io.ottla.web.access.JwtSettings;
import io.ottla.web.access.LoginLimit;
import io.ottla.web.access.OidcSettings;
import io.ottla.web.access.Sites;
import io.ottla.web.access.Tls;
import io.ottla.web.peer.PeerNodes;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** The TLS and the access control of the HTTP port, from the node's settings. */
public record HttpAccess(Optional<Tls> tls, AccessGate gate) {
    private static final String PREFIX = "ottla.http.";
    private static final Duration TLS_RELOAD = Duration.ofSeconds(2);
    private static final String SSL = PREFIX + "ssl.";
    private static final String ISSUER_TLS = PREFIX + "bearer.jwks.";
    static final String USERS = PREFIX + "basic.users.file";
    static final String TOKENS = PREFIX + "bearer.tokens.file";
    static final String KEYS = PREFIX + "bearer.jwks.url";
    static final String ISSUER = PREFIX + "bearer.jwt.issuer";
    static final String AUDIENCE = PREFIX + "bearer.jwt.audience";
    static final String ORIGINS = PREFIX + "cors.origins";
    static final String HOSTS = PREFIX + "hosts";

    /**
     * Reads the settings, and the files that they name.
     *
     * @param advertised the addresses by which clients know the node
     * @param peers has the keys that the nodes of the cluster share
     * @throws StartFailure if one of them cannot be used
     */
    public static HttpAccess of(
            ActorSystem<?> system,
            NodeSettings settings,
            AdvertisedAddresses advertised,
            PeerNodes peers,
            Broker broker,
            PortSecurity security,
            LoginLimit limit) {
        try {
            Optional<Tls> tls = HttpTls.of(settings.broker(), security, ClusterTls.of(system));
            if (HttpTls.hasOwnKeys(settings.broker())) {
                system.scheduler()
                        .scheduleWithFixedDelay(
                                TLS_RELOAD,
                                TLS_RELOAD,
                                tls.orElseThrow().reload(),
                                system.dispatchers().lookup(DispatcherSelector.blocking()));
            }
            AccessGate gate = AccessGate.of(
                            system,
                            settings.broker().findString(USERS).map(Path::of),
                            settings.broker().findString(TOKENS).map(Path::of),
                            signed(settings.broker()),
                            new Sites(settings.broker().getList(ORIGINS), hosts(settings.broker(), advertised)),
                            () -> peers.callKey(peers.ownId()))
                    .withTickets(peers::key)
                    .limitedBy(limit);
            gate = signIn(settings.broker()).map(gate::withSignIn).orElse(gate);
            boolean secured = InternalListener.checksRights(settings.broker())
                    || settings.broker().listeners().stream()
                            .anyMatch(listener -> listener.protocol() != SecurityProtocol.PLAINTEXT);
            return new HttpAccess(tls, secured ? gate.with(new HttpUsers(broker, settings.broker(), security)) : gate);
        } catch (IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Reads the files that the settings name, so that a bad one stops the node before it creates anything. */
    public static void check(BrokerSettings broker) {
        try {
            HttpTls.own(broker);
            HttpTls.listener(broker);
            IssuerTls.of(issuerTls(broker));
            signIn(broker).ifPresent(client -> OidcSettings.requireIssuer(signed(broker)));
            AccessGate.check(
                    broker.findString(USERS).map(Path::of),
                    broker.findString(TOKENS).map(Path::of),
                    signed(broker));
            signed(broker).ifPresent(JwtSettings::requireVerified);
        } catch (IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    private static StartFailure unusable(IllegalArgumentException cause) {
        return StartFailure.usage("the HTTP port cannot be guarded as its settings say: " + cause.getMessage());
    }

    public FrontAccess front() {
        return new FrontAccess(tls.map(Tls::server), gate);
    }

    /** The port's TLS without its users: enough for the health endpoints, which are open to all. */
    public static FrontAccess forProbes(NodeSettings settings, PortSecurity security) {
        return new FrontAccess(
                HttpTls.of(settings.broker(), security, Optional.empty()).map(Tls::server), Gate.OPEN);
    }

    /** A page of another site has no secrets, so a port that asks for them need not care what it is called. */
    private static Optional<Collection<String>> hosts(BrokerSettings broker, AdvertisedAddresses advertised) {
        if (authenticates(broker)) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>(broker.getList(HOSTS));
        advertised.byListener().values().forEach(address -> names.add(address.host()));
        return Optional.of(names);
    }

    private static Optional<JwtSettings> signed(BrokerSettings broker) {
        Set<String> unverified = Stream.of("issuer", "audience")
                .filter(claim -> broker.getBoolean(PREFIX + "bearer.allow.unverified." + claim))
                .collect(Collectors.toSet());
        return broker.findString(KEYS)
                .map(URI::create)
                .map(keys -> new JwtSettings(
                        keys,
                        broker.findString(ISSUER),
                        broker.findString(AUDIENCE),
                        broker.getList(PREFIX + "bearer.jwt.required.scopes"),
                        unverified,
                        () -> IssuerTls.of(issuerTls(broker)),
                        TokenRules.of(broker.given())));
    }

    private static Optional<OidcSettings> signIn(BrokerSettings broker) {
        Optional<String> secret = Optional.ofNullable(broker.given().get(PREFIX + "oidc.client.secret"))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
        return broker.findString(PREFIX + "oidc.client.id")
                .filter(id -> !id.isBlank())
                .map(id -> new OidcSettings(id, secret, broker.getList(PREFIX + "oidc.scopes")));
    }

    private static Map<String, String> issuerTls(BrokerSettings broker) {
        Map<String, String> ssl = new HashMap<>();
        broker.given().forEach((name, value) -> {
            if (name.startsWith(ISSUER_TLS + "ssl.") && !value.isBlank()) {
                ssl.put(name.substring(ISSUER_TLS.length()), value.trim());
            }
        });
        return ssl;
    }

    /** Whether the settings ask callers who they are. */
    public static boolean authenticates(BrokerSettings broker) {
        Map<String, String> given = broker.given();
        return Exposure.anyListenerAuthenticates(broker)
                || given.containsKey(USERS)
                || given.containsKey(TOKENS)
                || given.containsKey(KEYS)
                || (HttpTls.hasOwnKeys(broker)
                        && "required"
                                .equalsIgnoreCase(given.getOrDefault(SSL + "client.auth", "")
                                        .trim()));
    }

    /** How URLs of the port begin, by these settings. */
    public static String scheme(BrokerSettings broker) {
        return speaksTls(broker) ? "https://" : "http://";
    }

    public static boolean speaksTls(BrokerSettings broker) {
        return HttpTls.hasOwnKeys(broker) || HttpTls.listener(broker).isPresent();
    }
}
