package io.ottla.connect.login;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.Provider;
import java.security.Security;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.jspecify.annotations.Nullable;

/** One SASL login of a client in the node, whose challenges a {@link DelegatedLogin} answers. */
public final class DelegatingClient implements SaslClient {
    private static final AtomicLong LOGINS = new AtomicLong();

    private final long number = LOGINS.incrementAndGet();
    private final DelegatedLogin login;
    private final String mechanism;
    private final String host;
    private boolean complete;

    private DelegatingClient(DelegatedLogin login, String mechanism, String host) {
        this.login = login;
        this.mechanism = mechanism;
        this.host = host;
    }

    /** Makes the JDK ask the {@link Factory} first for this mechanism. */
    static synchronized void register(String mechanism) {
        Provider provider = new Provider("Ottla's delegated " + mechanism, "1", "SASL logins in a child JVM") {};
        provider.put("SaslClientFactory." + mechanism, Factory.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    /** Marks a client as one that delegates, and knows to which login. */
    public static final class Handler implements AuthenticateCallbackHandler {
        private String id = "";

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            id = String.valueOf(entries.get(0).getOptions().get(DelegatedLogin.OPTION));
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            throw new UnsupportedCallbackException(callbacks[0]);
        }

        @Override
        public void close() {}
    }

    /** Leaves every client without a {@link Handler} to the next factory. */
    public static final class Factory implements SaslClientFactory {
        @Override
        public @Nullable SaslClient createSaslClient(
                String[] mechanisms,
                String user,
                String protocol,
                String host,
                Map<String, ?> settings,
                CallbackHandler callbacks)
                throws SaslException {
            if (!(callbacks instanceof Handler handler)) {
                return null;
            }
            DelegatedLogin login =
                    DelegatedLogin.find(handler.id).orElseThrow(() -> new SaslException("the node is stopping"));
            return new DelegatingClient(login, mechanisms[0], host);
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> settings) {
            return new String[0];
        }
    }

    @Override
    public byte @Nullable [] evaluateChallenge(byte[] challenge) throws SaslException {
        JsonNode reply = login.respond(number, host, challenge);
        complete = reply.path("complete").asBoolean();
        return reply.hasNonNull("response")
                ? Base64.getDecoder().decode(reply.path("response").asText())
                : null;
    }

    @Override
    public String getMechanismName() {
        return mechanism;
    }

    @Override
    public boolean hasInitialResponse() {
        return true;
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException("Kafka's protocol has no SASL security layer");
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException("Kafka's protocol has no SASL security layer");
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        return null;
    }

    @Override
    public void dispose() {}
}
