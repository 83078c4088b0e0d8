package io.ottla.parts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The settings under one prefix.
 *
 * @param title the heading in {@code docs/settings.md}
 * @param prefix such as {@code ottla.rest.}
 * @param definition the settings without the prefix; each has a default and documentation
 * @param oldNames for each full name that is still accepted, the name in the definition
 */
public record SettingGroup(String title, String prefix, ConfigDef definition, Map<String, String> oldNames) {
    /** A group without old names. */
    public SettingGroup(String title, String prefix, ConfigDef definition) {
        this(title, prefix, definition, Map.of());
    }

    /** Whether the group has a setting of this full name. */
    public boolean has(String name) {
        return oldNames.containsKey(name)
                || (name.startsWith(prefix) && definition.names().contains(name.substring(prefix.length())));
    }

    /** The group's values among a node's settings. A new name overrides its old one. */
    public AbstractConfig read(Map<String, String> given) {
        Map<String, String> own = new HashMap<>();
        oldNames.forEach((old, name) -> Optional.ofNullable(given.get(old)).ifPresent(value -> own.put(name, value)));
        definition
                .names()
                .forEach(
                        name -> Optional.ofNullable(given.get(prefix + name)).ifPresent(value -> own.put(name, value)));
        return new AbstractConfig(definition, own, false);
    }

    /** The definition with full names, old names included. */
    public ConfigDef withFullNames() {
        ConfigDef full = new ConfigDef();
        for (ConfigDef.ConfigKey key : definition.configKeys().values()) {
            full.define(
                    prefix + key.name, key.type, key.defaultValue, key.validator, key.importance, key.documentation);
            oldNames.forEach((old, name) -> {
                if (name.equals(key.name)) {
                    full.define(
                            old,
                            key.type,
                            key.defaultValue,
                            key.validator,
                            key.importance,
                            "Another name for `" + prefix + name + "`.");
                }
            });
        }
        return full;
    }
}
