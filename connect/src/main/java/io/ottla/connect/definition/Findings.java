package io.ottla.connect.definition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigValue;
import org.jspecify.annotations.Nullable;

/** Collects definitions, values and errors in the shape of the REST API. */
final class Findings {
    private final Map<String, ConfigKey> keys = new LinkedHashMap<>();
    private final Map<String, ConfigValue> values = new LinkedHashMap<>();

    void add(String prefix, ConfigDef definition, Collection<ConfigValue> checked) {
        definition.configKeys().forEach((name, key) -> keys.put(prefix + name, key));
        for (ConfigValue found : checked) {
            if (found == null) {
                continue;
            }
            ConfigValue value = value(prefix + found.name());
            value.value(found.value());
            value.visible(found.visible());
            value.recommendedValues(found.recommendedValues());
            found.errorMessages().forEach(error -> error(value.name(), error));
        }
    }

    ConfigValue value(String name) {
        return values.computeIfAbsent(name, ConfigValue::new);
    }

    boolean isPassword(String name) {
        ConfigKey key = keys.get(name);
        return name.endsWith("password") || (key != null && key.type == ConfigDef.Type.PASSWORD);
    }

    void error(String name, @Nullable String message) {
        if (!value(name).errorMessages().contains(String.valueOf(message))) {
            value(name).addErrorMessage(String.valueOf(message));
        }
    }
    /** The result. A value that came from a config provider is shown as its reference. */
    Validation result(String className, Map<String, String> stored, Map<String, String> resolved) {
        keys.keySet().forEach(this::value);
        List<Map<String, Object>> configs = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        values.forEach((name, value) -> {
            ConfigKey key = keys.get(name);
            boolean secret = Secrets.hasReference(stored.get(name));
            String plain = secret ? resolved.getOrDefault(name, "") : "";
            List<String> messages = value.errorMessages().stream()
                    .map(error -> plain.isEmpty() ? error : error.replace(plain, "[hidden]"))
                    .toList();
            messages.forEach(error -> errors.add(error.contains(name) ? error : name + ": " + error));
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("name", name);
            shown.put("value", secret ? stored.get(name) : text(value.value()));
            shown.put(
                    "recommended_values",
                    value.recommendedValues().stream()
                            .map(option -> String.valueOf(text(option)))
                            .toList());
            shown.put("errors", messages);
            shown.put("visible", value.visible());
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("definition", key == null ? null : describe(name, key));
            entry.put("value", shown);
            configs.add(entry);
        });
        List<String> groups = keys.values().stream()
                .map(key -> key.group)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return new Validation(
                Map.of("name", className, "error_count", errors.size(), "groups", groups, "configs", configs), errors);
    }

    static Map<String, Object> describe(String name, ConfigKey key) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", name);
        json.put("type", String.valueOf(key.type));
        json.put("required", !key.hasDefault());
        json.put("default_value", key.hasDefault() ? text(key.defaultValue) : null);
        json.put("importance", String.valueOf(key.importance));
        json.put("documentation", key.documentation);
        json.put("group", key.group);
        json.put("width", String.valueOf(key.width));
        json.put("display_name", key.displayName);
        json.put("dependents", key.dependents);
        json.put("order", key.orderInGroup);
        return json;
    }

    private static @Nullable String text(@Nullable Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(Objects::toString).collect(Collectors.joining(","));
        }
        if (value instanceof Class<?> type) {
            return type.getName();
        }
        return value == null ? null : value.toString();
    }
}
