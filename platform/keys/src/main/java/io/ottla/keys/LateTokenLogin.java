package io.ottla.keys;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's OAUTHBEARER login, put off until its client asks for the subject. Kafka logs in and out under a lock that all SASL
 * clients of the JVM share, so a link whose issuer does not answer would keep the node's services from creating theirs.
 */
public final class LateTokenLogin extends OAuthBearerRefreshingLogin {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final AtomicInteger failures = new AtomicInteger();
    private @Nullable LoginException failure;
    private boolean loggedIn;

    /** Lets Kafka's clients in this JVM call the token URL of these settings. The caller has checked that the node allows it. */
    public static synchronized void allowUrlOf(Map<String, ?> settings) {
        String allowed = System.getProperty(ALLOWED_URLS, "");
        if (settings.get("sasl.oauthbearer.token.endpoint.url") instanceof String url
                && !Arrays.asList(allowed.split(",")).contains(url.strip())) {
            System.setProperty(ALLOWED_URLS, (allowed.isEmpty() ? "" : allowed + ",") + url.strip());
        }
    }

    /** Does nothing. Kafka ignores the result. */
    @Override
    public synchronized @Nullable LoginContext login() {
        return null;
    }

    /**
     * Fetches the first token at the first call. Blocks. Callers that wait together share one failure: with a silent issuer, a
     * time-out for each would make their queue grow.
     */
    @Override
    public Subject subject() {
        int earlier = failures.get();
        synchronized (this) {
            if (!loggedIn && failures.get() == earlier) {
                tryLogin();
            }
            if (!loggedIn) {
                // Kafka has logged the issuer's answer.
                throw new SaslAuthenticationException(
                        "cannot get a token: check the token URL and the client's credentials, and see the node's log",
                        failure);
            }
            return super.subject();
        }
    }

    private void tryLogin() {
        try {
            super.login();
            loggedIn = true;
        } catch (LoginException e) {
            failure = e;
            failures.incrementAndGet();
        }
    }

    /** Does not wait for the refreshing thread, which may be waiting for the issuer. */
    @Override
    public void close() {
        Thread closing = new Thread(super::close, "token-logout");
        closing.setDaemon(true);
        closing.start();
    }
}
