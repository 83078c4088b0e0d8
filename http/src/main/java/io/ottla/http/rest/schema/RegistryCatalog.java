package io.ottla.http.rest.schema;

import io.ottla.records.SchemaCatalog;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.api.SubjectRights;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.registry.state.VersionKey;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.util.List;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;

/** The schemas of the node's registry that one caller may use. */
public record RegistryCatalog(SchemaRegistry registry, Rights rights) implements SchemaCatalog {
    @Override
    public Entry byId(String subject, int id) {
        return find("schema " + id, () -> RegistryFormats.await(registry.byId(SubjectName.of(subject), id)));
    }

    @Override
    public Entry byGuid(String subject, UUID guid) {
        return find("schema " + guid, () -> RegistryFormats.byGuid(registry, guid));
    }

    @Override
    public Entry latest(String subject) {
        return find("subject " + subject, () -> {
            SubjectName name = usable(subject);
            return RegistryFormats.ask(registry, image -> image.latest(image.aliased(name)));
        });
    }

    @Override
    public Entry version(String subject, int version) {
        return find("version " + version + " of " + subject, () -> {
            SubjectName name = usable(subject);
            return RegistryFormats.ask(
                    registry,
                    image -> image.version(new VersionKey(image.aliased(name), version))
                            .filter(found -> !found.deleted()));
        });
    }

    @Override
    public List<String> namesakes(String subject) {
        RegistryImage image = registry.seen();
        return image.contexts().stream()
                .map(context -> new SubjectName(context, subject))
                .filter(name -> !image.versions(name).isEmpty()
                        && rights.may(AclOperation.DESCRIBE, SubjectRights.resource(name)))
                .map(SubjectName::qualified)
                .toList();
    }

    /** Whether a subject exists is known only to those who may use it. */
    private SubjectName usable(String subject) {
        SubjectName name = SubjectName.of(subject);
        if (!rights.may(AclOperation.WRITE, SubjectRights.resource(name))) {
            rights.require(AclOperation.READ, SubjectRights.resource(name));
        }
        return name;
    }

    private Entry find(String what, Supplier<Optional<SchemaVersion>> lookup) {
        try {
            SchemaVersion schema = lookup.get().orElseThrow(() -> new Missing("there is no " + what));
            RegistryImage image = registry.seen();
            SubjectRights.requireSchema(rights, image, schema);
            return entry(registry, image, schema, versions(image, schema));
        } catch (Refused refused) {
            throw new Missing(refused.refusal().message());
        } catch (HttpError error) {
            // A registry that refuses to read is reported with 422.
            throw error.isFailure() || error.status() == 422
                    ? new Unavailable(error.reason(), error)
                    : new Missing(error.reason());
        }
    }

    private SortedMap<String, Integer> versions(RegistryImage image, SchemaVersion schema) {
        SortedMap<String, Integer> versions = new TreeMap<>();
        image.uses(schema.subject().context(), schema.id())
                .filter(use -> rights.may(AclOperation.DESCRIBE, SubjectRights.resource(use.subject())))
                .forEach(use -> versions.merge(use.subject().qualified(), use.version(), Math::max));
        return versions;
    }

    static Entry entry(
            SchemaRegistry registry, RegistryImage image, SchemaVersion schema, SortedMap<String, Integer> versions) {
        return new Entry(
                schema.id(),
                schema.content().type(),
                schema.content().text(),
                registry.schemas().references(image, schema),
                schema.content().ruleSet(),
                schema.isFromLevel1(),
                versions);
    }
}
