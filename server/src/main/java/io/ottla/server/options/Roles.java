package io.ottla.server.options;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.parts.Part;
import io.ottla.server.lifecycle.StartFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Selects the parts of a node by its roles. */
public final class Roles {
    /** The parts on the class path, by name. */
    static final List<Part> INSTALLED = ServiceLoader.load(Part.class, Roles.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .sorted(Comparator.comparing(Part::name))
            .toList();

    private static final String BROKER = "broker";
    private static final List<String> PLATFORM = List.of(BROKER, "http", "registry", "connect", "streams", "mirror");

    private Roles() {}

    /**
     * The parts to start.
     *
     * @throws StartFailure for an unknown role, or a setting of a part that is left out
     */
    public static List<Part> select(BrokerSettings settings) {
        List<String> known = Stream.concat(PLATFORM.stream(), INSTALLED.stream().map(Part::role))
                .filter(role -> !role.equals(Part.EVERY_NODE))
                .distinct()
                .toList();
        List<String> roles = settings.findList(PartSettings.ROLES).orElse(known);
        for (String role : roles) {
            if (!known.contains(role)) {
                throw StartFailure.failed("unknown role '" + role + "': choose from " + String.join(", ", known));
            }
        }
        if (roles.isEmpty()) {
            throw StartFailure.failed("a node needs a role: choose from " + String.join(", ", known));
        }
        Predicate<Part> runs = part -> part.role().equals(Part.EVERY_NODE) || roles.contains(part.role());
        INSTALLED.stream().filter(runs.negate()).forEach(part -> refuseSettings(part, settings));
        return INSTALLED.stream().filter(runs).toList();
    }

    /** The roles of a node without a broker; empty for a node with one. */
    public static Optional<List<String>> withoutBroker(BrokerSettings settings) {
        return settings.findList(PartSettings.ROLES)
                .filter(roles -> !roles.contains(BROKER))
                .map(roles -> roles.stream().distinct().sorted().toList());
    }

    /** Lets the selected parts check their settings. Throws StartFailure. */
    public static void check(BrokerSettings settings) {
        try {
            select(settings).forEach(part -> part.check(part.settings().read(settings.given())));
        } catch (KafkaException e) {
            throw StartFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    private static void refuseSettings(Part part, BrokerSettings settings) {
        for (String name : settings.given().keySet()) {
            if (part.settings().has(name)) {
                throw StartFailure.failed(name + " is set, but this node does not have the role " + part.role()
                        + ": add the role to --roles, or remove the setting");
            }
        }
    }
}
