package io.ottla.records.contract;

import io.ottla.limits.conventions.ContractSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a topic asks of its records.
 *
 * @param keys names the subject of keys; null if they need not name a schema
 * @param values the same for values
 * @param content whether data must also fit the schema that it names
 * @param jsonSubject the subject of values that are plain JSON; empty if there are none
 * @param versions how many of a subject's newest versions pass; 0 for all, soft-deleted ones too
 * @param formats whether a JSON Schema's keyword "format" is a demand
 * @param refuses false if wrong records are only counted
 */
public record Contract(
        String topic,
        @Nullable Strategy keys,
        @Nullable Strategy values,
        boolean content,
        String jsonSubject,
        int versions,
        boolean formats,
        boolean refuses) {
    /** How serializers name a subject. */
    public enum Strategy {
        TOPIC,
        RECORD,
        TOPIC_RECORD;

        private static Strategy of(String setting) {
            return switch (setting.substring(setting.lastIndexOf('.') + 1)) {
                case "RecordNameStrategy" -> RECORD;
                case "TopicRecordNameStrategy" -> TOPIC_RECORD;
                default -> TOPIC;
            };
        }
    }

    /** The contract in a topic's own settings, which are valid. */
    public static Contract of(String topic, Map<String, String> settings) {
        return new Contract(
                topic,
                strategy(
                        settings,
                        ContractSettings.isTrue(settings, ContractSettings.KEYS),
                        ContractSettings.KEY_STRATEGY),
                strategy(settings, ContractSettings.checksValues(settings), ContractSettings.VALUE_STRATEGY),
                ContractSettings.isTrue(settings, ContractSettings.CONTENT),
                ContractSettings.text(settings, ContractSettings.JSON_SUBJECT),
                ContractSettings.versions(settings),
                ContractSettings.isTrue(settings, ContractSettings.FORMATS),
                !ContractSettings.text(settings, ContractSettings.MODE).equals("count"));
    }

    private static @Nullable Strategy strategy(Map<String, String> settings, boolean enabled, String strategy) {
        return enabled ? Strategy.of(ContractSettings.text(settings, strategy)) : null;
    }

    /** Whether the ids and guids alone decide. */
    public boolean isOfIds() {
        return !content && jsonSubject.isEmpty();
    }
}
