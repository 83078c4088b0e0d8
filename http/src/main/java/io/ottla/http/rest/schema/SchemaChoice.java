package io.ottla.http.rest.schema;

import io.ottla.http.rest.format.SchemaFormats.Field;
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
import io.ottla.schemas.LruCache;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the schema of a key or value: the text that the client sends, which is registered, or the id, version or
 * subject that it names. Choices are cached; a choice by subject or version expires after 1 s. Thread-safe.
 */
final class SchemaChoice {
    private static final int CACHED_CHOICES = 1_000;
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SchemaRegistry registry;
    private final Codecs codecs;
    private final Lookups lookups;
    private final Registration registration;
    private final LruCache<Field, Chosen> chosen = SchemaMemory.cache(
            CACHED_CHOICES,
            0.5,
            (field, choice) -> field.schema().orElse("").length()
                    + choice.schema().content().text().length());
    private final LruCache<List<Object>, Boolean> resolvedIds = new LruCache<>(CACHED_CHOICES);

    SchemaChoice(SchemaRegistry registry, Codecs codecs) {
        this.registry = registry;
        this.codecs = codecs;
        this.lookups = new Lookups(registry.schemas());
        this.registration = registry.registration();
    }

    private record Chosen(SchemaVersion schema, long atNanos, boolean lasting) {
        boolean holds() {
            return lasting || System.nanoTime() - atNanos < LATEST_NANOS;
        }
    }

    SchemaVersion of(Field field, Rights rights) {
        @Nullable Chosen before = chosen.get(field);
        if (before != null && before.holds()) {
            return before.schema();
        }
        SchemaVersion schema = choose(field, rights);
        field.type().ifPresent(asked -> {
            String found = SchemaNames.format(schema.content().type());
            if (!found.equals(asked)) {
                throw RegistryFormats.otherKind(asked, found);
            }
        });
        boolean lasting = field.schema().isPresent() || field.schemaId().isPresent();
        chosen.put(field, new Chosen(schema, System.nanoTime(), lasting));
        return schema;
    }

    /** A schema by id, in the context that the subject selects. Only the first call for a pair may wait for the log. */
    Optional<SchemaVersion> byId(SubjectName subject, int id) {
        List<Object> key = List.of(subject, id);
        Optional<SchemaVersion> found =
                resolvedIds.get(key) == null ? Optional.empty() : ContextSearch.findById(registry.seen(), subject, id);
        if (found.isEmpty()) {
            found = RegistryFormats.await(registry.byId(subject, id));
            found.ifPresent(schema -> resolvedIds.put(key, true));
        }
        return found;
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
        Optional<SchemaVersion> there = RegistryFormats.ask(registry, image -> find(image, subject, content));
        if (there.isEmpty()) {
            rights.require(AclOperation.WRITE, SubjectRights.resource(subject));
            rights.require(
                    AclOperation.WRITE, SubjectRights.resource(registry.seen().aliased(subject)));
        }
        return there.orElseGet(() -> RegistryFormats.await(registry.write(
                Caller.principal(rights.principal()),
                image -> registration.register(image, Registration.Request.of(subject, content)))));
    }

    private SubjectName subjectByName(RegistryImage image, Field field, SchemaContent content) {
        SchemaVersion unregistered = new SchemaVersion(SubjectName.GLOBAL, 1, 0, content, false, 0);
        return SchemaNames.subject(field, codecs.make(image, unregistered).recordName());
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
