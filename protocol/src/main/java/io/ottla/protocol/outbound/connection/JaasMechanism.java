package io.ottla.protocol.outbound.connection;

import io.ottla.keys.LateTokenLogin;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.jspecify.annotations.Nullable;

/** PLAIN, SCRAM and OAUTHBEARER through the login modules of Kafka's client, which also refresh OAuth tokens. */
final class JaasMechanism implements SaslMechanism {
    private static final String OAUTH = "OAUTHBEARER";
    private static final List<String> NAMES = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTH);

    /** Settings may come from an API call, and other login modules can load code from the network. */
    private static final Set<String> MODULES = Set.of(
            "org.apache.kafka.common.security.plain.PlainLoginModule",
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule");

    private final Map<String, Object> settings;
    private final String name;
    private final JaasContext jaas;
    private @Nullable LoginManager login;
    private boolean closed;

    /** Checks parsed client settings. No token is fetched before the first login. */
    JaasMechanism(Map<String, Object> settings) {
        this.settings = settings;
        this.name = String.valueOf(settings.get("sasl.mechanism"));
        if (!NAMES.contains(name)) {
            throw new IllegalArgumentException(
                    "sasl.mechanism=" + name + " is not supported: use GSSAPI or one of " + NAMES);
        }
        if (settings.get("sasl.client.callback.handler.class") != null) {
            throw new IllegalArgumentException(
                    "sasl.client.callback.handler.class is not supported: put the credentials in sasl.jaas.config");
        }
        this.jaas = parse(settings)
                .filter(context -> context.configurationEntries().stream()
                        .allMatch(entry -> MODULES.contains(entry.getLoginModuleName())))
                .orElseThrow(() -> new IllegalArgumentException("sasl.jaas.config must be one entry for Kafka's"
                        + " PlainLoginModule, ScramLoginModule or OAuthBearerLoginModule, ending in a semicolon"));
    }

    static Optional<JaasContext> parse(Map<String, Object> settings) {
        try {
            return Optional.ofNullable(settings.get("sasl.jaas.config"))
                    .map(given -> JaasContext.loadClientContext(settings));
        } catch (IllegalArgumentException | KafkaException mayQuoteThePassword) {
            return Optional.empty();
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Responder begin(String host) {
        try {
            return responder(name, subject(), this::newClient);
        } catch (LoginException e) {
            throw new SaslAuthenticationException("cannot get credentials for " + name + ": " + e.getMessage(), e);
        }
    }

    /** Creates a SASL client and runs it, with the subject's credentials. */
    static Responder responder(String name, Subject subject, Callable<SaslClient> create) {
        SaslClient client = as(name, subject, create);
        return challenge -> client.isComplete()
                ? Optional.empty()
                : Optional.ofNullable(as(name, subject, () -> client.evaluateChallenge(challenge)));
    }

    private static <T> T as(String name, Subject subject, Callable<T> action) {
        try {
            return SecurityManagerCompatibility.get().callAs(subject, action);
        } catch (CompletionException e) {
            throw new SaslAuthenticationException("the " + name + " login failed: " + e.getMessage(), e);
        }
    }

    /** Kafka's SASL providers are registered for the whole JVM and may belong to another class loader, so they are not used. */
    private SaslClient newClient() throws SaslException, NoSuchAlgorithmException {
        AuthenticateCallbackHandler callbacks =
                name.equals(OAUTH) ? new OAuthBearerSaslClientCallbackHandler() : new SaslClientCallbackHandler();
        callbacks.configure(settings, name, jaas.configurationEntries());
        return switch (name) {
            case OAUTH -> new OAuthBearerSaslClient(callbacks);
            case "PLAIN" -> Sasl.createSaslClient(new String[] {name}, null, "kafka", "broker", Map.of(), callbacks);
            default -> new ScramSaslClient(ScramMechanism.forMechanismName(name), callbacks);
        };
    }

    private synchronized Subject subject() throws LoginException {
        if (closed) {
            throw new LoginException("the connector is closed");
        }
        if (login == null) {
            Class<? extends Login> type = name.equals(OAUTH) ? LateTokenLogin.class : DefaultLogin.class;
            LateTokenLogin.allowUrlOf(settings);
            login = LoginManager.acquireLoginManager(jaas, name, type, settings);
        }
        return login.subject();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (login != null) {
            login.release();
            login = null;
        }
    }
}
