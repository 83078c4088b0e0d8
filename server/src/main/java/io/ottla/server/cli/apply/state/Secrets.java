package io.ottla.server.cli.apply.state;

import io.ottla.actors.mirror.LinkSecrets;
import java.util.regex.Pattern;

/** Tells by names and shapes which settings are secret. */
public final class Secrets {
    private static final Pattern NAME =
            Pattern.compile("(?i)(api|access|private|account)[._-]?key|token$|pwd|authorization");
    private static final Pattern LOGIN_IN_VALUE = Pattern.compile(
            "(?i)://[^/@\\s]*:[^@\\s]*@|jdbc:oracle:\\w+:[^@]+@|(password|pwd|secret|token|key|authorization)\"?\\s*[=:]");
    private static final Pattern PROVIDER_REFERENCE = Pattern.compile("\\$\\{[^}:]+:[^}]*}");

    private Secrets() {}

    /** Whether a setting of a connector, a link or the nodes looks secret. */
    public static boolean isSecret(String name, String value) {
        return LinkSecrets.isSecret(name)
                || NAME.matcher(name).find()
                || LOGIN_IN_VALUE.matcher(value).find();
    }

    /** Whether a value tells nothing: it is empty, a switch, or a reference to a config provider of the nodes. */
    public static boolean isHarmless(String value) {
        return value.matches("|true|false") || PROVIDER_REFERENCE.matcher(value).matches();
    }
}
