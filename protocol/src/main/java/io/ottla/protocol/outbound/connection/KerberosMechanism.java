package io.ottla.protocol.outbound.connection;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.kerberos.KerberosLogin;

/**
 * GSSAPI towards another cluster, with the login of Kafka's client, which renews its ticket. A KDC can take minutes to
 * time out, so everything that calls it runs on one thread of this object.
 */
final class KerberosMechanism implements SaslMechanism {
    static final String NAME = "GSSAPI";
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final int MAX_WAITING_STEPS = 1_024;

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(MAX_WAITING_STEPS), KerberosMechanism::newThread);
    private final KerberosLogin login = new KerberosLogin();
    private boolean loggedIn;

    /** Checks parsed client settings. The KDC is not called before the first login. */
    KerberosMechanism(Map<String, Object> settings) {
        JaasContext jaas = JaasMechanism.parse(settings)
                .filter(context -> context.configurationEntries()
                        .get(0)
                        .getLoginModuleName()
                        .equals(MODULE))
                .orElseThrow(() -> new IllegalArgumentException(
                        "sasl.mechanism is GSSAPI, so sasl.jaas.config must be one entry for " + MODULE
                                + ", ending in a semicolon"));
        login.configure(settings, jaas.name(), jaas.configuration(), new AbstractLogin.DefaultLoginCallbackHandler());
    }

    private static Thread newThread(Runnable task) {
        Thread created = new Thread(task, "kerberos-login");
        created.setDaemon(true);
        return created;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Executor> executor() {
        return Optional.of(thread);
    }

    @Override
    public Responder begin(String host) {
        try {
            if (!loggedIn) {
                login.login();
                loggedIn = true;
            }
            // As in Kafka's client, an IP address is replaced by its name.
            String name = InetAddress.getByName(host).getHostName();
            Subject subject = login.subject();
            return JaasMechanism.responder(
                    NAME,
                    subject,
                    () -> Sasl.createSaslClient(new String[] {NAME}, null, login.serviceName(), name, Map.of(), null));
        } catch (LoginException | UnknownHostException e) {
            // The JDK gives no message when the KDC's port is closed.
            String reason = Objects.requireNonNullElse(e.getMessage(), "check that the KDC answers");
            throw new SaslAuthenticationException("cannot get a Kerberos ticket: " + reason, e);
        }
    }

    /** Logins that still wait are dropped, and time out. */
    @Override
    public synchronized void close() {
        if (!thread.isShutdown()) {
            thread.getQueue().clear();
            thread.execute(login::close);
            thread.shutdown();
        }
    }
}
