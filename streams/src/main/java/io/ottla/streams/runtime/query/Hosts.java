package io.ottla.streams.runtime.query;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;

/** The host of this JVM, if any. It is global because applications construct their instances themselves. */
public final class Hosts {
    private static final AtomicReference<Host> CURRENT = new AtomicReference<>();

    private Hosts() {}

    /** Instances created from now on belong to this host. */
    public static void install(Host host) {
        CURRENT.set(host);
    }

    /** Later instances have no host, unless another has been installed. */
    public static void uninstall(Host host) {
        CURRENT.compareAndSet(host, null);
    }

    /** Empty where an application embeds the library. */
    public static Optional<Host> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** An application's settings with the host's overrides. */
    public static Map<?, ?> configure(Map<?, ?> given) {
        Host host = CURRENT.get();
        if (host == null) {
            return given;
        }
        Map<Object, Object> settings = new HashMap<>(given);
        if (given instanceof Properties properties) {
            properties.stringPropertyNames().forEach(name -> settings.putIfAbsent(name, properties.getProperty(name)));
        }
        settings.putAll(host.overrides());
        return settings;
    }
}
