package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Settings of one listener carry its name in front: {@code listener.name.internal.max.connections}; those of one SASL
 * mechanism of it also the mechanism's: {@code listener.name.internal.plain.sasl.jaas.config}.
 */
public final class ListenerPrefix {
    private static final Pattern PREFIXED = Pattern.compile("listener\\.name\\.[^.]+\\.(.+)");

    private ListenerPrefix() {}

    /** The name without listener and mechanism, if it has a prefix and what is left is a known setting. */
    public static Optional<String> strip(String name) {
        Matcher matcher = PREFIXED.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String inListener = matcher.group(1);
        String inMechanism = inListener.substring(inListener.indexOf('.') + 1);
        return Optional.of(inListener)
                .filter(ListenerPrefix::isKnown)
                .or(() -> Optional.of(inMechanism).filter(ListenerPrefix::isKnown));
    }

    /** What stands behind the listener's name, known or not; the whole name where it has none. */
    static String behindListener(String name) {
        Matcher matcher = PREFIXED.matcher(name);
        return matcher.matches() ? matcher.group(1) : name;
    }

    /** The setting of a name with or without prefix. */
    public static Optional<Setting> setting(String name) {
        return Catalogue.BROKER.find(strip(name).orElse(name));
    }

    private static boolean isKnown(String name) {
        return Catalogue.BROKER.find(name).isPresent();
    }
}
