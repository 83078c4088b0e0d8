package io.ottla.serdes.registry;

import io.ottla.schemas.LruCache;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Caches the responses of a registry in LRU caches. Only the latest version of a subject expires. */
public final class CachingRegistry implements RegistryClient {
    private final RegistryClient registry;
    private final long latestForMs;
    private final LruCache<Registration, RegisteredSchema> registered;
    private final LruCache<Registration, RegisteredSchema> found;
    private final LruCache<SubjectAnd, SchemaText> schemas;
    private final LruCache<UUID, SchemaText> guids;
    private final LruCache<SubjectAnd, RegisteredSchema> versions;
    private final LruCache<List<Object>, Latest> latest;
    private final LruCache<List<Object>, Integer> ids;
    private final LruCache<Object, SchemaDetails> details;

    private record Registration(String subject, SchemaText schema, boolean normalize) {}

    private record SubjectAnd(String subject, int number) {}

    private record Latest(RegisteredSchema schema, long untilNs) {}

    /**
     * A cache in front of this registry.
     *
     * @param capacity the maximum number of entries of each cache
     * @param latestForMs how long the latest version is cached, in milliseconds
     */
    public CachingRegistry(RegistryClient registry, int capacity, long latestForMs) {
        this.registry = registry;
        this.latestForMs = latestForMs;
        registered = new LruCache<>(capacity);
        found = new LruCache<>(capacity);
        schemas = new LruCache<>(capacity);
        guids = new LruCache<>(capacity);
        versions = new LruCache<>(capacity);
        latest = new LruCache<>(capacity);
        ids = new LruCache<>(capacity);
        details = new LruCache<>(capacity);
    }

    @Override
    public RegisteredSchema register(String subject, SchemaText schema, boolean normalize) {
        return registered.get(
                new Registration(subject, schema, normalize),
                wanted -> registry.register(wanted.subject(), wanted.schema(), wanted.normalize()));
    }

    @Override
    public RegisteredSchema lookup(String subject, SchemaText schema, boolean normalize) {
        return found.get(
                new Registration(subject, schema, normalize),
                wanted -> registry.lookup(wanted.subject(), wanted.schema(), wanted.normalize()));
    }

    @Override
    public SchemaText byId(String subject, int id) {
        return schemas.get(new SubjectAnd(subject, id), wanted -> registry.byId(wanted.subject(), wanted.number()));
    }

    @Override
    public SchemaText byGuid(UUID guid) {
        return guids.get(guid, registry::byGuid);
    }

    @Override
    public RegisteredSchema version(String subject, int version) {
        return versions.get(
                new SubjectAnd(subject, version), wanted -> registry.version(wanted.subject(), wanted.number()));
    }

    @Override
    public RegisteredSchema latest(String subject) {
        return expiring(List.of(subject), () -> registry.latest(subject));
    }

    @Override
    public RegisteredSchema latestWithMetadata(String subject, Map<String, String> properties) {
        return expiring(List.of(subject, properties), () -> registry.latestWithMetadata(subject, properties));
    }

    @Override
    public int idOf(String subject, UUID guid) {
        return ids.get(List.of(subject, guid), _ -> registry.idOf(subject, guid));
    }

    @Override
    public SchemaDetails details(String subject, int id) {
        return details.get(new SubjectAnd(subject, id), _ -> registry.details(subject, id));
    }

    @Override
    public SchemaDetails details(UUID guid) {
        return details.get(guid, _ -> registry.details(guid));
    }

    private RegisteredSchema expiring(List<Object> key, Supplier<RegisteredSchema> fetch) {
        Latest known = latest.get(key);
        if (known != null && System.nanoTime() - known.untilNs() < 0) {
            return known.schema();
        }
        RegisteredSchema newest = fetch.get();
        latest.put(key, new Latest(newest, System.nanoTime() + latestForMs * 1_000_000));
        return newest;
    }

    @Override
    public void close() {
        registry.close();
    }
}
