package io.ottla.protocol.sasl;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.time.Uptime;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SASL GSSAPI (RFC 4752) through the JDK, without a security layer. As in Kafka, a session outlasts the client's ticket. */
final class KerberosLogins implements Mechanism {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosLogins.class);

    /** A ticket that is not valid yet, or a suspected replay (RFC 4120, 7.5.9). The client's next attempt may succeed. */
    private static final Pattern PASSING = Pattern.compile("\\((33|34)\\)");

    private final ServiceKeytab keytab;
    private final KerberosNames names;
    private volatile Optional<String> keytabFault = Optional.empty();

    private KerberosLogins(ServiceKeytab keytab, KerberosNames names) {
        this.keytab = keytab;
        this.names = names;
    }

    /** Reads the listener's settings; empty without any JAAS configuration. Blocks, and throws as {@link SaslOptions#load} does. */
    static Optional<Mechanism> load(String listener, BrokerSettings settings, Optional<Mechanism> running) {
        Optional<ServiceKeytab> inUse = running.map(logins -> ((KerberosLogins) logins).keytab);
        return ListenerJaas.load(listener, "GSSAPI", settings).map(jaas -> {
            ServiceKeytab keytab = ServiceKeytab.load(jaas, settings, inUse);
            return new KerberosLogins(keytab, KerberosNames.load(settings, keytab.principal()));
        });
    }

    KerberosNames names() {
        return names;
    }

    @Override
    public synchronized void refresh() {
        Optional<String> fault = keytab.fault();
        if (!fault.equals(keytabFault)) {
            fault.ifPresent(reason -> LOG.warn("No Kerberos client can log in: {}", reason));
            keytabFault = fault;
        }
    }

    @Override
    public Optional<String> unavailable() {
        return keytabFault.map(reason -> "its Kerberos keytab is unusable; see the log");
    }

    @Override
    public Conversation start(InetAddress client, Optional<X509Certificate> peer) {
        return new Attempt(client);
    }

    @Override
    public String failureMessage() {
        return "Authentication failed during authentication due to invalid credentials with SASL mechanism GSSAPI";
    }

    @Override
    public boolean confirmsBareTokens() {
        return false;
    }

    /** Without a host name the JDK takes the subject's principal, and makes no DNS look-up. */
    private SaslServer newServer() {
        return SecurityManagerCompatibility.get()
                .callAs(
                        keytab.subject(),
                        () -> Sasl.createSaslServer(
                                "GSSAPI", keytab.service(), null, Map.of(), KerberosLogins::authorize));
    }

    /** As in Kafka, the client acts as the principal of its ticket, whatever authorization id it sends. */
    private static void authorize(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof AuthorizeCallback request) {
                request.setAuthorized(true);
                request.setAuthorizedID(request.getAuthenticationID());
            }
        }
    }

    /** One client's exchange. The server is created with the first message, because that may read the keytab. */
    private final class Attempt implements Conversation {
        private final InetAddress client;
        private @Nullable SaslServer server;
        private Optional<Login> login = Optional.empty();

        Attempt(InetAddress client) {
            this.client = client;
        }

        /** The client is disconnected, so an honest one tries again with a new token. */
        private void refuseReplay(byte[] token) throws LoginFailure {
            switch (ReplayCache.OF_PROCESS.check(Authenticators.ciphertext(token), client, Uptime.ms())) {
                case NEW -> {}
                case REPLAY -> throw LoginFailure.undecided("the Kerberos token is a replay");
                case NO_ROOM ->
                    throw LoginFailure.undecided(
                            "the Kerberos logins of the last 10 minutes have used up their share of the heap;"
                                    + " keep connections open, or raise the heap");
            }
        }

        @Override
        public byte[] respond(byte[] message) throws LoginFailure {
            try {
                boolean first = server == null;
                if (server == null) {
                    server = newServer();
                }
                byte[] challenge = server.evaluateResponse(message);
                if (first) {
                    refuseReplay(message);
                }
                if (server.isComplete()) {
                    login = Optional.of(Login.ofUser(names.userOf(server.getAuthorizationID()), Login.NEVER));
                    server.dispose();
                }
                return challenge == null ? new byte[0] : challenge;
            } catch (SaslException | CompletionException e) {
                String cause = String.valueOf(
                        Objects.requireNonNullElse(e.getCause(), e).getMessage());
                String reason =
                        "the Kerberos login to " + keytab.principal() + " with " + keytab.file() + " failed: " + cause;
                // A keytab that is being overwritten must not end the client.
                refresh();
                throw keytabFault.isPresent() || PASSING.matcher(cause).find()
                        ? LoginFailure.undecided(reason)
                        : new LoginFailure(reason);
            }
        }

        @Override
        public Optional<Login> login() {
            return login;
        }
    }
}
