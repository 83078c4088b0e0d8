package io.ottla.server.contract;

import io.ottla.records.SchemaCatalog;
import io.ottla.records.contract.Contract;
import io.ottla.records.contract.SchemaId;
import io.ottla.registry.state.ContextSearch;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaReader;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** One state of the registry as a catalog, with the schemas that contracts have admitted in that state. It never waits. Thread-safe. */
final class KnownSchemas implements SchemaCatalog {
    private static final int MAX_ADMITTED = 10_000;
    private static final int MAX_ENTRIES = 1_000;
    private static final int MAX_NAMES = 50_000;

    private final RegistryImage image;
    private final SchemaReader reader;
    private final Set<Admitted> admitted = ConcurrentHashMap.newKeySet();
    private final LruCache<List<Object>, Entry> entries = new LruCache<>(
            MAX_ENTRIES,
            MAX_NAMES,
            (key, entry) -> (long) entry.versions().size() + entry.references().size());

    private record Admitted(Contract contract, SchemaId id) {}

    KnownSchemas(RegistryImage image, SchemaReader reader) {
        this.image = image;
        this.reader = reader;
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would read all schemas.
    boolean isOf(RegistryImage other) {
        return image == other;
    }

    void admit(Contract contract, SchemaId id) {
        if (admitted.size() >= MAX_ADMITTED) {
            admitted.clear();
        }
        admitted.add(new Admitted(contract, id));
    }

    boolean hasAdmitted(Contract contract, SchemaId id) {
        return admitted.contains(new Admitted(contract, id));
    }

    @Override
    public Entry byId(String subject, int id) {
        return entries.get(
                List.of(subject, id),
                key -> entry(ContextSearch.findById(image, SubjectName.of(subject), id)
                        .map(found -> image.uses(found.subject().context(), id).toList())
                        .orElse(List.of())));
    }

    @Override
    public Entry byGuid(String subject, UUID guid) {
        return entries.get(
                List.of(guid),
                key -> entry(image.idsOf(guid).entrySet().stream()
                        .flatMap(id -> image.uses(id.getKey(), id.getValue()))
                        .toList()));
    }

    @Override
    public Entry latest(String subject) {
        return entry(image.latest(SubjectName.of(subject)).stream().toList());
    }

    @Override
    public List<Version> newest(String subject, boolean deletedToo, int most) {
        return image.newestFirst(SubjectName.of(subject), deletedToo)
                .limit(most)
                .map(schema -> new Version(schema.version(), schema.id()))
                .toList();
    }

    @Override
    public String aliased(String subject) {
        return image.aliased(SubjectName.of(subject)).qualified();
    }

    private Entry entry(List<SchemaVersion> uses) {
        if (uses.isEmpty()) {
            throw new Missing("there is no such schema");
        }
        SchemaVersion schema = uses.get(0);
        SortedMap<String, Integer> versions = new TreeMap<>();
        uses.forEach(use -> versions.merge(use.subject().qualified(), use.version(), Math::max));
        try {
            return new Entry(
                    schema.id(),
                    schema.content().type(),
                    schema.content().text(),
                    reader.references(image, schema),
                    schema.content().ruleSet(),
                    schema.isFromLevel1(),
                    versions);
        } catch (Refused unusable) {
            throw new InvalidSchema(unusable.refusal().message());
        }
    }
}
