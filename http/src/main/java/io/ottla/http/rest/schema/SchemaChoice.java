package io.ottla.http.rest.schema;

import io.ottla.http.rest.format.SchemaFormats.Field;
import io.ottla.records.KnownSchema;
import io.ottla.records.SchemaCatalog;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.api.SubjectRights;
import io.ottla.registry.state.ContextSearch;
import io.ottla.registry.state.Lookups;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaContent;
import io.ottla.registry.state.SchemaMemory;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.Framing;
import io.ottla.schemas.LruCache;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/**
 * Finds the schema of a key or value: the text that the client sends, which is registered, or the id, guid, version or subject that is
 * named. A choice holds until the registry's state changes. Thread-safe.
 */
final class SchemaChoice {
    private static final int CACHED_CHOICES = 1_000;

    /** How old the known state may be, and how long a newer one is waited for. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SchemaRegistry registry;
    private final Lookups lookups;

    private final LruCache<Object, Chosen> chosen = SchemaMemory.cache(
            CACHED_CHOICES,
            0.5,
            (name, choice) ->
                    (name instanceof Field field ? field.schema().orElse("").length() : 0)
                            + choice.entry().text().length());
    private volatile @Nullable Refresh refresh;

    SchemaChoice(SchemaRegistry registry) {
        this.registry = registry;
        this.lookups = new Lookups(registry.schemas());
    }

    /** A schema, and the state in which it was chosen. */
    record Chosen(SchemaVersion schema, SchemaCatalog.Entry entry, Reference<RegistryImage> state) {}

    private record Refresh(long atNanos, CompletableFuture<?> done) {}

    Chosen of(Field field, Rights rights) {
        boolean exact = field.schema().isPresent() || field.schemaId().isPresent();
        Chosen choice = cached(field, exact, () -> choose(field, rights));
        String found = SchemaNames.format(choice.entry().type());
        if (!field.type().orElse(found).equals(found)) {
            throw RegistryFormats.otherKind(field.type().orElseThrow(), found);
        }
        return choice;
    }

    /** The schema that a record names; the subject selects the context of an id. Leaves the buffer at the data. */
    Chosen namedIn(ByteBuffer framed, String subject) {
        return Framing.read(
                framed,
                id -> cached(
                        List.of(subject, id),
                        true,
                        () -> byId(SubjectName.of(subject), id)
                                .orElseThrow(() -> RegistryFormats.undecodable("there is no schema " + id))),
                guid -> cached(
                        guid,
                        true,
                        () -> RegistryFormats.byGuid(registry, guid)
                                .orElseThrow(() -> RegistryFormats.undecodable("there is no schema " + guid))));
    }

    /** An {@code exact} name keeps its version while the registry has that unchanged, so it outlasts an outage. */
    private Chosen cached(Object name, boolean exact, Supplier<SchemaVersion> choose) {
        Chosen before = chosen.get(name);
        RegistryImage image = before == null ? registry.seen() : recent();
        if (before != null && before.state().refersTo(image)) {
            return before;
        }
        SchemaVersion schema = Optional.ofNullable(exact ? before : null)
                .map(Chosen::schema)
                .filter(former ->
                        image.version(former.key()).filter(former::equals).isPresent())
                .orElseGet(choose);
        Chosen choice = new Chosen(
                schema, RegistryFormats.refusing(() -> entry(registry.seen(), schema)), new WeakReference<>(image));
        chosen.put(name, choice);
        return choice;
    }

    /** The registry learns what other nodes have changed only when it is asked. While it does not answer, the known state counts. */
    private RegistryImage recent() {
        Refresh last = refresh;
        if (last == null || (last.done().isDone() && System.nanoTime() - last.atNanos() > FRESH_NANOS)) {
            last = new Refresh(
                    System.nanoTime(),
                    registry.read(image -> true).handle((read, failure) -> true).toCompletableFuture());
            refresh = last;
        }
        long leftNanos = last.done().isDone() ? 0 : last.atNanos() + FRESH_NANOS - System.nanoTime();
        if (leftNanos > 0) {
            last.done()
                    .thenRun(() -> {})
                    .completeOnTimeout(null, leftNanos, TimeUnit.NANOSECONDS)
                    .join();
        }
        return registry.seen();
    }

    private SchemaCatalog.Entry entry(RegistryImage image, SchemaVersion schema) {
        return RegistryCatalog.entry(registry, image, schema, Collections.emptySortedMap());
    }

    private Optional<SchemaVersion> byId(SubjectName subject, int id) {
        return RegistryFormats.await(registry.byId(subject, id));
    }

    private SchemaVersion choose(Field field, Rights rights) {
        if (field.schemaId().isPresent()) {
            int id = field.schemaId().get();
            return byId(usual(field), id).orElseThrow(() -> RegistryFormats.unknown(id));
        }
        if (field.schema().isPresent()) {
            String format = field.type().orElseThrow(() -> HttpError.of(400, "'schema' cannot be used without 'type'"));
            return registered(
                    field,
                    rights,
                    SchemaContent.of(SchemaNames.type(format), field.schema().get()));
        }
        SubjectName subject = SchemaNames.subject(field, Optional.empty());
        String version = field.schemaVersion().map(String::valueOf).orElse("latest");
        return RegistryFormats.ask(
                registry,
                image -> ContextSearch.first(image, subject, name -> lookups.version(image, name, version, false)));
    }

    /** The subject that an id is looked for under first; the id counts under any. */
    private static SubjectName usual(Field field) {
        return field.subject().isPresent() || field.subjectNameStrategy().isEmpty()
                ? SchemaNames.subject(field, Optional.empty())
                : SubjectName.GLOBAL;
    }

    /** The version that has the client's schema; it is registered unless the subject has it. */
    private SchemaVersion registered(Field field, Rights rights, SchemaContent content) {
        SubjectName subject =
                field.subjectNameStrategy().isEmpty() || field.subject().isPresent()
                        ? SchemaNames.subject(field, Optional.empty())
                        : RegistryFormats.ask(registry, image -> subjectByName(image, field, content));
        Optional<SchemaVersion> there =
                RegistryFormats.await(registry.examine(subject, image -> find(image, subject, content)));
        if (there.isEmpty()) {
            rights.require(AclOperation.WRITE, SubjectRights.resource(subject));
            rights.require(
                    AclOperation.WRITE, SubjectRights.resource(registry.seen().aliased(subject)));
        }
        return there.orElseGet(() -> RegistryFormats.await(registry.register(
                Caller.principal(rights.principal()), subject, _ -> Registration.Request.of(subject, content))));
    }

    private SubjectName subjectByName(RegistryImage image, Field field, SchemaContent content) {
        SchemaVersion unregistered = new SchemaVersion(SubjectName.GLOBAL, 1, 0, content, false, 0);
        // This refuses a text that is no schema.
        registry.schemas().read(image, unregistered);
        return SchemaNames.subject(
                field, new KnownSchema(entry(image, unregistered)).codec().recordName());
    }

    private Optional<SchemaVersion> find(RegistryImage image, SubjectName subject, SchemaContent content) {
        try {
            return Optional.of(lookups.find(image, subject, content, false, false));
        } catch (Refused notThere) {
            // Whatever is wrong with it, registering says so.
            return Optional.empty();
        }
    }
}
