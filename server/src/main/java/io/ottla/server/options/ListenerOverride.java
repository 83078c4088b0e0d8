package io.ottla.server.options;

import io.ottla.actors.config.Listener;
import io.ottla.server.address.HostAndPort;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies {@code --kafka} to secured listeners: the flag moves the first one, and never turns it into plaintext. */
final class ListenerOverride {
    private ListenerOverride() {}

    /** Whether {@code listeners} names one with TLS or SASL. The settings need not be valid. */
    static boolean anySecured(Map<String, String> given) {
        String protocols = "," + normalized(given, "listener.security.protocol.map");
        return Stream.of(normalized(given, "listeners").split(",", -1))
                .map(listener -> listener.split(":", -1)[0])
                .anyMatch(name -> Stream.of("SSL", "SASL_")
                        .anyMatch(
                                secured -> name.startsWith(secured) || protocols.contains("," + name + ":" + secured)));
    }

    private static String normalized(Map<String, String> given, String name) {
        return given.getOrDefault(name, "").replaceAll("\\s", "").toUpperCase(Locale.ROOT);
    }

    /** The value of {@code listeners} with one of them at another address. */
    static String move(String listeners, Listener listener, HostAndPort address) {
        String prefix = listener.name() + "://";
        return Stream.of(listeners.split(",", -1))
                .map(String::strip)
                .map(entry -> entry.toUpperCase(Locale.ROOT).startsWith(prefix) ? prefix + address : entry)
                .collect(Collectors.joining(","));
    }
}
