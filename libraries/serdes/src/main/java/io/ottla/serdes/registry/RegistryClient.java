package io.ottla.serdes.registry;

import java.util.Map;
import java.util.UUID;

/**
 * The schema registry operations that serializers use. Implementations are thread-safe; every method may throw
 * {@link RegistryException}.
 */
public interface RegistryClient extends AutoCloseable {

    /**
     * Registers a schema, or finds the one that is registered already.
     *
     * @param normalize whether schemas that differ only in their writing count as the same
     */
    RegisteredSchema register(String subject, SchemaText schema, boolean normalize);

    /** Finds a schema in a subject. */
    RegisteredSchema lookup(String subject, SchemaText schema, boolean normalize);

    /**
     * The schema with this id.
     *
     * @param subject where to look for it; ids belong to the subject's context
     */
    SchemaText byId(String subject, int id);

    /** The schema with this guid, whatever its context. */
    SchemaText byGuid(UUID guid);

    /** The newest version of a subject. */
    RegisteredSchema latest(String subject);

    /** One version of a subject, deleted or not: schemas that build on it still need it. */
    RegisteredSchema version(String subject, int version);

    /** The newest version of a subject whose metadata has all these properties. */
    default RegisteredSchema latestWithMetadata(String subject, Map<String, String> properties) {
        throw new RegistryException(40403, "Schema not found: this registry stores no metadata");
    }

    /** The id of a guid in the subject's context. */
    default int idOf(String subject, UUID guid) {
        return lookup(subject, byGuid(guid), false).id();
    }

    /** The guid and the rules of the schema with this id. */
    default SchemaDetails details(String subject, int id) {
        return new SchemaDetails(null, null, null);
    }

    /** The rules of the schema with this guid. */
    default SchemaDetails details(UUID guid) {
        return new SchemaDetails(guid, null, null);
    }

    /** Releases the client's resources. */
    @Override
    default void close() {}
}
