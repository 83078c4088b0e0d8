package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;

/** Prepares the settings of a file or command line: resolves references, and drops empty values and list elements. */
public final class GivenSettings {
    /** Settings with a default for which an empty text parses but has no meaning. */
    private static final Set<String> NEVER_EMPTY =
            Set.of("log.dir", "listeners", "listener.security.protocol.map", "process.roles");

    /** Treating an empty value of these as unset would turn a protection off. */
    private static final Pattern PROTECTS_HTTP =
            Pattern.compile("ottla\\.http\\.(?:basic\\..*|bearer\\..*|ssl\\..*location|ssl\\.client\\.auth)");

    private GivenSettings() {}

    /**
     * Returns the settings for {@link BrokerSettings#of}. Preparing them again changes nothing. References to files
     * with keys and certificates are checked and kept: see {@link BrokerSettings#findSecret}.
     *
     * @throws SettingsException if a reference cannot be resolved or yields an invalid value
     */
    public static Map<String, String> prepare(Map<String, String> given) {
        ProviderReferences references = new ProviderReferences(given);
        Map<String, String> prepared = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        new TreeMap<>(given).forEach((name, value) -> {
            try {
                String resolved = references.resolve(name, value);
                tidy(name, references.isFollowed(name, value) ? value : resolved)
                        .ifPresent(kept -> prepared.put(name, kept));
            } catch (SettingsException e) {
                problems.addAll(e.problems());
            }
        });
        if (problems.isEmpty() && references.anyResolved()) {
            // Validate now: later checks do not know which values to hide.
            try {
                return BrokerSettings.of(prepared).given();
            } catch (SettingsException e) {
                e.problems().forEach(problem -> problems.add(references.redact(problem)));
            }
        }
        if (!problems.isEmpty()) {
            throw new SettingsException(problems);
        }
        return Map.copyOf(prepared);
    }

    /** The non-empty elements of a comma-separated list. */
    static List<String> elements(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    private static Optional<String> tidy(String name, String value) {
        Optional<Setting> known = ListenerPrefix.setting(name);
        if (known.isEmpty() || known.get().sensitive()) {
            return Optional.of(value);
        }
        Setting setting = known.get();
        String text = setting.type() == ConfigDef.Type.LIST ? String.join(",", elements(value)) : value.strip();
        if (text.isEmpty() && PROTECTS_HTTP.matcher(name).matches()) {
            throw new SettingsException(
                    List.of(name + " is empty: set a value, or remove the setting to run without this protection"));
        }
        return text.isEmpty() && !canBeEmpty(setting) ? Optional.empty() : Optional.of(text);
    }

    /** For example, an empty {@code log.cleanup.policy} turns deletion off. */
    private static boolean canBeEmpty(Setting setting) {
        boolean freeText = setting.type() == ConfigDef.Type.STRING
                && setting.constraint().text().isEmpty();
        return (freeText || setting.type() == ConfigDef.Type.LIST)
                && setting.defaultText().isPresent()
                && !NEVER_EMPTY.contains(setting.name());
    }

    /**
     * Resolves the references in one value with the config providers among a node's settings.
     *
     * @throws SettingsException if a reference cannot be resolved
     */
    public static String resolve(Map<String, String> given, String name, String value) {
        return new ProviderReferences(given).resolve(name, value);
    }
}
