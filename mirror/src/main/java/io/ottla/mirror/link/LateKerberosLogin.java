package io.ottla.mirror.link;

import javax.security.auth.Subject;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.kerberos.KerberosLogin;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's Kerberos login, put off until its client asks for the subject. Kafka logs in and out under a lock that all SASL clients
 * of the JVM share, so a link whose KDC does not answer would keep the node's services from creating theirs.
 */
public final class LateKerberosLogin extends KerberosLogin {
    private boolean loggedIn;

    /** Does nothing. Kafka ignores the result. */
    @Override
    public @Nullable LoginContext login() {
        return null;
    }

    /** Logs in at the first call. Blocks. */
    @Override
    public synchronized Subject subject() {
        if (!loggedIn) {
            try {
                super.login();
            } catch (LoginException e) {
                throw new KafkaException(e);
            }
            loggedIn = true;
        }
        return super.subject();
    }

    /** Does not wait for the renewal thread, which may be waiting for the KDC. */
    @Override
    public void close() {
        Thread closing = new Thread(super::close, "kerberos-logout");
        closing.setDaemon(true);
        closing.start();
    }
}
