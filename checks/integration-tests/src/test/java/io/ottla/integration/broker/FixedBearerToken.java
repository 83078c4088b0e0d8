package io.ottla.integration.broker;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/** Makes a client log in with the JWT in its JAAS option {@code token}. */
public final class FixedBearerToken implements AuthenticateCallbackHandler {
    private String jwt = "";

    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
            implements OAuthBearerToken {}

    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> modules) {
        jwt = (String) modules.get(0).getOptions().get("token");
    }

    @Override
    public void handle(Callback[] callbacks) {
        long nowMs = System.currentTimeMillis();
        if (callbacks[0] instanceof OAuthBearerTokenCallback callback) {
            callback.token(new Token(jwt, Set.of(), nowMs + 3_600_000, "client", nowMs));
        }
    }

    @Override
    public void close() {}
}
