package io.ottla.connect.login;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.connect.plugin.SharedJars;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import io.ottla.web.Futures;
import io.ottla.web.Json;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClientCallbackHandler;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The entry point of the login process. It answers a broker's SASL challenges as Kafka's client would. */
public final class LoginMain {
    private static final int MAX_UNFINISHED = 1_000;
    private static final int THREADS = 4;

    private final Map<String, Object> settings;
    private final String mechanism;
    private final Map<Long, SaslClient> unfinished = new LinkedHashMap<>();
    private @Nullable Credentials credentials;

    private record Credentials(LoginManager login, AuthenticateCallbackHandler callbacks) {}

    private LoginMain(LoginMessage.Start start) {
        SharedJars shared =
                new SharedJars(start.sharedPath().stream().map(Path::of).toList());
        Thread.currentThread().setContextClassLoader(shared.forWorker());
        // A handler may read settings that Kafka does not define.
        settings = new HashMap<>(start.settings());
        settings.putAll(
                new ConfigDef().withClientSaslSupport().withClientSslSupport().parse(start.settings()));
        settings.put(
                "bootstrap.servers",
                List.of(start.settings()
                        .getOrDefault("bootstrap.servers", "")
                        .strip()
                        .split("\\s*,\\s*")));
        mechanism = String.valueOf(settings.get("sasl.mechanism"));
    }

    /** Serves the node on standard input and output. Takes no arguments. */
    public static void main(String[] arguments) {
        Pipe node = Pipe.toNode();
        ExecutorService threads = Threads.pool("connect-login", THREADS, MAX_UNFINISHED);
        AtomicReference<LoginMain> started = new AtomicReference<>();
        try {
            node.read(message -> {
                if (message instanceof LoginMessage.Start start) {
                    started.set(new LoginMain(start));
                } else if (message instanceof LoginMessage.Challenge challenge) {
                    threads.execute(
                            () -> node.send(requireNonNull(started.get()).reply(challenge)));
                }
            });
        } catch (RuntimeException | LinkageError e) {
            node.write(Pipe.encode(new PipeMessage.StartFailed(e.toString())));
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private PipeMessage.Reply reply(LoginMessage.Challenge challenge) {
        try {
            Credentials known = credentials();
            return new PipeMessage.Reply(
                    challenge.id(),
                    200,
                    SecurityManagerCompatibility.get()
                            .callAs(known.login().subject(), () -> respond(challenge, known)));
        } catch (Throwable failure) {
            // Users' code throws anything.
            Throwable cause = Futures.unwrap(failure);
            return new PipeMessage.Reply(challenge.id(), 401, TextNode.valueOf(cause.toString()));
        }
    }

    private JsonNode respond(LoginMessage.Challenge challenge, Credentials known) throws SaslException {
        SaslClient continued = take(challenge.login());
        SaslClient client = continued != null ? continued : begin(challenge.host(), known);
        byte[] bytes = Base64.getDecoder().decode(challenge.challenge());
        byte[] response = continued == null && !client.hasInitialResponse() ? bytes : client.evaluateChallenge(bytes);
        if (!client.isComplete()) {
            keep(challenge.login(), client);
        }
        return Json.object()
                .put("response", response == null ? null : Base64.getEncoder().encodeToString(response))
                .put("complete", client.isComplete());
    }

    private SaslClient begin(String host, Credentials known) throws SaslException {
        SaslClient client = Sasl.createSaslClient(
                new String[] {mechanism}, null, known.login().serviceName(), host, settings, known.callbacks());
        if (client == null) {
            throw new SaslException("the login module offers no client for sasl.mechanism=" + mechanism);
        }
        return client;
    }

    private synchronized Credentials credentials() throws LoginException {
        if (credentials == null) {
            boolean oauth = mechanism.equals("OAUTHBEARER");
            JaasContext jaas = jaas();
            AuthenticateCallbackHandler callbacks;
            if (settings.get(DelegatedLogin.HANDLER) instanceof Class<?> given) {
                callbacks = (AuthenticateCallbackHandler) Utils.newInstance(given);
            } else {
                callbacks = oauth ? new OAuthBearerSaslClientCallbackHandler() : new SaslClientCallbackHandler();
            }
            callbacks.configure(settings, mechanism, jaas.configurationEntries());
            credentials = new Credentials(
                    LoginManager.acquireLoginManager(
                            jaas, mechanism, oauth ? OAuthBearerRefreshingLogin.class : DefaultLogin.class, settings),
                    callbacks);
        }
        return credentials;
    }

    private JaasContext jaas() throws LoginException {
        try {
            return JaasContext.loadClientContext(settings);
        } catch (IllegalArgumentException mayQuoteAPassword) {
            throw new LoginException("sasl.jaas.config is missing or malformed");
        }
    }

    private @Nullable SaslClient take(long login) {
        synchronized (unfinished) {
            return unfinished.remove(login);
        }
    }

    /** A login whose connection broke is never finished, so the oldest makes way. */
    private void keep(long login, SaslClient client) {
        synchronized (unfinished) {
            unfinished.put(login, client);
            if (unfinished.size() > MAX_UNFINISHED) {
                unfinished.remove(unfinished.keySet().iterator().next());
            }
        }
    }
}
