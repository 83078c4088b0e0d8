package io.ottla.serdes;

import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.SchemaText;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the schema that a record is written with: its own, or one selected by id, guid, metadata or as the latest.
 */
public final class WriterSchemas {
    private static final Logger log = LoggerFactory.getLogger(WriterSchemas.class);

    private final RegistryClient registry;
    private final boolean autoRegister;
    private final boolean useLatest;
    private final boolean normalize;
    private final int useId;
    private final @Nullable UUID useGuid;
    private final Map<String, String> useMetadata;
    private final boolean strict;

    /** The choice that the settings make. */
    public WriterSchemas(RegistryClient registry, SerdeSettings settings) {
        this.registry = registry;
        this.autoRegister = settings.getBoolean(SerdeSettings.AUTO_REGISTER);
        this.useLatest = settings.getBoolean(SerdeSettings.USE_LATEST);
        this.normalize = settings.getBoolean(SerdeSettings.NORMALIZE);
        this.useId = settings.getInt(SerdeSettings.USE_ID);
        this.useGuid = guid(settings.getString(SerdeSettings.USE_GUID));
        this.useMetadata = properties(settings.getString(SerdeSettings.USE_METADATA));
        this.strict = settings.getBoolean(strictSetting());
        if (autoRegister && selectsAnother()) {
            log.warn(
                    "use.schema.* and use.latest.* have no effect on writing unless {}=false",
                    SerdeSettings.AUTO_REGISTER);
        }
    }

    /**
     * The schema to write with.
     *
     * @param own the record's own schema
     */
    public RegisteredSchema choose(String subject, SchemaText own) {
        if (autoRegister) {
            return registry.register(subject, own, normalize);
        }
        return selectsAnother() ? selected(subject) : registry.lookup(subject, own, normalize);
    }

    /** The schema that the settings select, where {@link #writesWithOwn} is false. */
    public RegisteredSchema selected(String subject) {
        if (useId >= 0) {
            return new RegisteredSchema(
                    useId,
                    -1,
                    registry.byId(subject, useId),
                    registry.details(subject, useId).guid());
        }
        if (useGuid != null) {
            return new RegisteredSchema(registry.idOf(subject, useGuid), -1, registry.byGuid(useGuid), useGuid);
        }
        return latest(subject);
    }

    /** Whether the settings ask for the latest schema, with or without certain metadata. */
    public boolean selectsLatest() {
        return useLatest || !useMetadata.isEmpty();
    }

    /** Whether only schemas with certain metadata count as the latest. */
    public boolean selectsByMetadata() {
        return !useMetadata.isEmpty();
    }

    /** The subject's latest schema that has the metadata of the settings. */
    public RegisteredSchema latest(String subject) {
        return useMetadata.isEmpty() ? registry.latest(subject) : registry.latestWithMetadata(subject, useMetadata);
    }

    /** This very schema with its version, registered or looked up: for what other schemas refer to. */
    public RegisteredSchema own(String subject, SchemaText own) {
        if (autoRegister) {
            registry.register(subject, own, normalize);
        }
        return registry.lookup(subject, own, normalize);
    }

    /** Whether {@link #choose} gives the record's own schema back. */
    public boolean writesWithOwn() {
        return autoRegister || !selectsAnother();
    }

    /** Whether a selected schema must be compatible with the record's own. */
    public boolean isStrict() {
        return strict && !writesWithOwn();
    }

    String strictSetting() {
        return useId >= 0 || useGuid != null ? SerdeSettings.ID_STRICT : SerdeSettings.LATEST_STRICT;
    }

    private boolean selectsAnother() {
        return useId >= 0 || useGuid != null || !useMetadata.isEmpty() || useLatest;
    }

    private static @Nullable UUID guid(String text) {
        try {
            return text.isEmpty() ? null : UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(SerdeSettings.USE_GUID, text, "must be a UUID");
        }
    }

    private static Map<String, String> properties(String text) {
        Map<String, String> properties = new TreeMap<>();
        for (String pair : text.isEmpty() ? new String[0] : text.split(",")) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new ConfigException(SerdeSettings.USE_METADATA, text, "must be like key=value,key=value");
            }
            properties.put(parts[0].strip(), parts[1].strip());
        }
        return properties;
    }
}
