package io.ottla.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules of a data contract (encryption, conditions, transformations) that a client must execute. Ottla has no
 * rule executors, so callers reject a record to which such a rule applies.
 */
public enum DataRules {
    /** The rules for serializing. */
    WRITE,
    /** The rules for deserializing. */
    READ;

    /**
     * Describes the first rule that must be executed, as {@code rule 'name' of type TYPE}.
     *
     * @param settings the client's settings, of which {@code rule.executors.NAME.disabled} and {@code .onFailure} count
     */
    public Optional<String> firstRequired(@Nullable JsonNode ruleSet, Map<String, ?> settings) {
        if (ruleSet == null) {
            return Optional.empty();
        }
        boolean forClients =
                List.of("ALL", "CLIENT").contains(ruleSet.path("enableAt").asText("ALL"));
        for (String list : List.of("domainRules", "encodingRules")) {
            for (JsonNode rule : ruleSet.path(list)) {
                boolean disabled = override(rule, "disabled", settings)
                        .map(Boolean::parseBoolean)
                        .orElse(!forClients || rule.path("disabled").asBoolean());
                if (!disabled && rule.path("mode").asText("WRITEREAD").contains(name()) && !mayFail(rule, settings)) {
                    return Optional.of("rule '" + rule.path("name").asText() + "' of type "
                            + rule.path("type").asText());
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the settings disable rules by default and enable none by name or type. */
    public static boolean allDisabled(Map<String, ?> settings) {
        return settings.containsKey("rule.executors._default_.disabled")
                && settings.keySet().stream()
                        .filter(key -> key.startsWith("rule.executors.") && key.endsWith(".disabled"))
                        .allMatch(key -> Boolean.parseBoolean(Objects.toString(settings.get(key))));
    }

    /** {@code onFailure} is one action, or one for writing and one for reading. Encryption must never fail silently. */
    private boolean mayFail(JsonNode rule, Map<String, ?> settings) {
        String[] actions = override(rule, "onFailure", settings)
                .orElse(rule.path("onFailure").asText(""))
                .split(",", -1);
        boolean encrypts = this == WRITE && rule.path("type").asText().startsWith("ENCRYPT");
        return !encrypts
                && actions[this == WRITE ? 0 : actions.length - 1].strip().equals("NONE");
    }

    private static Optional<String> override(JsonNode rule, String field, Map<String, ?> settings) {
        return Stream.of(rule.path("name").asText(), "_" + rule.path("type").asText() + "_", "_default_")
                .flatMap(scope -> Stream.ofNullable(settings.get("rule.executors." + scope + "." + field)))
                .map(Object::toString)
                .findFirst();
    }
}
