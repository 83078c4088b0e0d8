package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses unknown broker setting names and suggests the nearest known name. */
public final class NameCheck {
    /** Matches the settings that name a plugin class. */
    private static final Pattern LOADS_PLUGIN = Pattern.compile(".*\\.(?:class|class\\.name|reporters)");

    private NameCheck() {}

    /**
     * Checks the names given at start. A plugin can read any name, so settings that name a plugin class are checked for
     * typing errors only.
     */
    static List<String> findFaults(Map<String, String> given) {
        boolean hasPlugin = given.entrySet().stream()
                .anyMatch(entry -> !entry.getValue().isBlank()
                        && LOADS_PLUGIN.matcher(entry.getKey()).matches()
                        && ListenerPrefix.setting(entry.getKey()).isPresent());
        return given.keySet().stream()
                .sorted()
                .filter(name -> findFault(name).isPresent())
                .map(name -> hasPlugin && !name.startsWith("ottla.") ? findTypingError(name) : findFault(name))
                .flatMap(Optional::stream)
                .toList();
    }

    /** What is wrong with a name that nobody knows, with the nearest known one; empty if it is known. */
    static Optional<String> findFault(String name) {
        if (ListenerPrefix.setting(name).isPresent()
                || name.startsWith(ProviderReferences.PREFIX)
                || ForeignNames.whyIgnored(name).isPresent()) {
            return Optional.empty();
        }
        return Optional.of("unknown setting " + name + ": " + advice(name));
    }

    /**
     * What is wrong with an unknown name that a running broker is given: that it looks like a known one, or is a topic's. Others are taken, as
     * Kafka does, because its users keep the settings of their plugins there.
     */
    public static Optional<String> findTypingError(String name) {
        String written = ListenerPrefix.behindListener(name);
        boolean meantOther = TopicDefaults.brokerNameOf(name).isPresent()
                || NearestName.among(Catalogue.BROKER.names(), written)
                        .filter(nearest -> NearestName.isTypingError(written, nearest))
                        .isPresent();
        return findFault(name).filter(fault -> meantOther);
    }

    private static String advice(String name) {
        Optional<String> synonym = TopicDefaults.brokerNameOf(name);
        if (synonym.isPresent()) {
            return "this is a setting of topics; its default for all topics is " + synonym.get();
        }
        return NearestName.among(Catalogue.BROKER.names(), name)
                .filter(nearest -> NearestName.distance(name, nearest) <= Math.max(2, name.length() / 2))
                .map(nearest -> "did you mean " + nearest + "? Correct or remove it")
                .orElse("remove it, or look up its name in docs/settings.md");
    }
}
