package io.ottla.limits.conventions;

import java.util.Map;
import java.util.Set;

/** The topic settings that make up a data contract. */
public final class ContractSettings {
    /** Whether keys must name a schema. */
    public static final String KEYS = "confluent.key.schema.validation";

    /** Whether values must name a schema. */
    public static final String VALUES = "confluent.value.schema.validation";

    /** How the subject of keys is named. */
    public static final String KEY_STRATEGY = "confluent.key.subject.name.strategy";

    /** How the subject of values is named. */
    public static final String VALUE_STRATEGY = "confluent.value.subject.name.strategy";

    /** Whether the data must fit the schema that it names. */
    public static final String CONTENT = "ottla.schema.validation.content";

    /** The subject of values that are plain JSON. */
    public static final String JSON_SUBJECT = "ottla.schema.validation.json.subject";

    /** Whether wrong records are refused or only counted. */
    public static final String MODE = "ottla.schema.validation.mode";

    /** How many of a subject's newest versions pass. */
    public static final String VERSIONS = "ottla.schema.validation.versions";

    /** Whether a JSON Schema's {@code format} is a demand. */
    public static final String FORMATS = "ottla.schema.validation.formats";

    /** All of them. */
    public static final Set<String> NAMES =
            Set.of(KEYS, VALUES, KEY_STRATEGY, VALUE_STRATEGY, CONTENT, JSON_SUBJECT, MODE, VERSIONS, FORMATS);

    private ContractSettings() {}

    /** Whether a topic with these overrides has a contract. */
    public static boolean isOn(Map<String, String> overrides) {
        return !overrides.isEmpty()
                && (checksValues(overrides)
                        || isTrue(overrides, KEYS)
                        || !text(overrides, JSON_SUBJECT).isEmpty());
    }

    /** Whether values must name a schema. A check of content that names nothing else to check means the values. */
    public static boolean checksValues(Map<String, String> overrides) {
        return overrides.containsKey(VALUES)
                ? isTrue(overrides, VALUES)
                : isTrue(overrides, CONTENT)
                        && !isTrue(overrides, KEYS)
                        && text(overrides, JSON_SUBJECT).isEmpty();
    }

    /** How many of a subject's newest versions pass; 0 for all. */
    public static int versions(Map<String, String> overrides) {
        String versions = text(overrides, VERSIONS);
        return versions.isEmpty() ? 0 : Integer.parseInt(versions);
    }

    /** Whether a switch is on. */
    public static boolean isTrue(Map<String, String> overrides, String name) {
        return text(overrides, name).equalsIgnoreCase("true");
    }

    /** A setting's value; empty if it is not set. */
    public static String text(Map<String, String> overrides, String name) {
        return overrides.getOrDefault(name, "").trim();
    }
}
