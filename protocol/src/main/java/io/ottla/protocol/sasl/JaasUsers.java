package io.ottla.protocol.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.actors.config.BrokerSettings;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/** The {@code user_NAME="password"} options of a listener's PlainLoginModule. */
final class JaasUsers implements PasswordLogin {
    private static final String PREFIX = "user_";

    private final Map<String, String> passwords = new HashMap<>();

    /** Reads {@code sasl.jaas.config}, else the JVM's JAAS file. Empty if neither is set. */
    static Optional<PasswordLogin> load(String listener, BrokerSettings settings) {
        return ListenerJaas.load(listener, "PLAIN", settings).map(JaasUsers::of);
    }

    private static PasswordLogin of(ListenerJaas jaas) {
        List<AppConfigurationEntry> plain = jaas.entriesOf(PlainLoginModule.class.getName(), "user_NAME=\"PASSWORD\"");
        if (plain.isEmpty()) {
            throw new IllegalArgumentException(jaas.source() + " has no PlainLoginModule; add one, or remove the JAAS"
                    + " configuration to check PLAIN against the cluster's users");
        }
        JaasUsers users = new JaasUsers();
        plain.forEach(module -> module.getOptions().forEach((option, value) -> {
            if (option != null && option.startsWith(PREFIX)) {
                users.passwords.putIfAbsent(option.substring(PREFIX.length()), String.valueOf(value));
            }
        }));
        return users;
    }

    @Override
    public Login check(String user, String password, Optional<X509Certificate> peer) throws LoginFailure {
        boolean equal = MessageDigest.isEqual(
                password.getBytes(UTF_8), passwords.getOrDefault(user, "?").getBytes(UTF_8));
        if (!knows(user) || !equal) {
            throw LoginFailure.ofUser(user, knows(user));
        }
        return Login.ofUser(user, Login.NEVER);
    }

    @Override
    public boolean knows(String user) {
        return passwords.containsKey(user);
    }
}
