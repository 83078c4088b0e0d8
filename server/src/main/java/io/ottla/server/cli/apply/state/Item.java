package io.ottla.server.cli.apply.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A topic, user, ACL or the like, as the files want it or as the cluster has it.
 *
 * @param fields what is compared only if both sides have it, such as the partitions
 * @param settings all that are set, so that one which the files lack is removed
 * @param versions those of a subject, oldest first
 * @param place the file and line; empty for an item of the cluster
 */
public record Item(
        Key key, Map<String, Value> fields, Map<String, Value> settings, List<Schema> versions, String place) {
    /** A field of topics. */
    public static final String PARTITIONS = "partitions";

    /** A field of topics. */
    public static final String REPLICAS = "replication-factor";

    /** A field of users. Only a login tells whether the cluster has it. */
    public static final String PASSWORD = "password";

    /** A field of connectors. */
    public static final String OWNER = "owner";

    /** The setting of subjects that has the compatibility mode. */
    public static final String COMPATIBILITY = "compatibility";

    /** Sorts the values by name. */
    public Item {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        versions = List.copyOf(versions);
    }

    /** An item of the cluster that has only settings. */
    public static Item of(Key key, Map<String, Value> settings) {
        return new Item(key, Map.of(), settings, List.of(), "");
    }

    /** Its name within its kind. */
    public String name() {
        return key.name();
    }

    /** The text of a field. */
    public Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name)).map(Value::text);
    }

    /** The settings of an item of the files. */
    public Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        settings.forEach((name, value) -> texts.put(name, value.known()));
        return texts;
    }

    /** A copy with other fields. */
    public Item withFields(Map<String, Value> others) {
        return new Item(key, others, settings, versions, place);
    }

    /** A copy with other versions. */
    public Item withVersions(List<Schema> others) {
        return new Item(key, fields, settings, others, place);
    }

    /** Whether it equals a missing item. */
    public boolean isAbsent() {
        return key.kind().existsByValues() && settings.isEmpty() && versions.isEmpty();
    }
}
