package io.ottla.registry.state;

import io.ottla.schemas.Reference;
import java.util.function.UnaryOperator;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/** Builds the state by replaying the log. Nothing else changes the state. */
public final class Replay {
    private Replay() {}

    /** The state after one more entry. */
    public static RegistryImage apply(RegistryImage image, LogEntry entry) {
        return switch (entry) {
            case LogEntry.SchemaPut put -> put(image, put.schema());
            case LogEntry.SchemaRemoved removed -> remove(image, removed.key());
            case LogEntry.SubjectDeleted deleted -> delete(image, deleted);
            case LogEntry.SubjectCleared cleared -> clear(image, cleared.subject());
            case LogEntry.ConfigPut put -> withConfigs(image, image.configs.plus(put.scope(), put.config()));
            case LogEntry.ConfigRemoved removed -> withConfigs(image, image.configs.minus(removed.scope()));
            case LogEntry.ModePut put -> withModes(image, image.modes.plus(put.scope(), put.mode()));
            case LogEntry.ModeRemoved removed -> withModes(image, image.modes.minus(removed.scope()));
            case LogEntry.ContextPut put -> withContexts(image, image.namedContexts.plus(put.context()));
            case LogEntry.ContextRemoved removed -> withContexts(image, image.namedContexts.minus(removed.context()));
            default -> reserve(image, (LogEntry.IdsUsed) entry);
        };
    }

    private static RegistryImage put(RegistryImage before, SchemaVersion schema) {
        RegistryImage image = remove(before, schema.key());
        return withSchemas(
                image,
                schema,
                image.subject(schema.subject()).plus(schema),
                image.ids(schema.subject().context()).plus(schema),
                referrers -> referrers.plus(schema.key()));
    }

    private static RegistryImage remove(RegistryImage image, VersionKey key) {
        return image.version(key)
                .map(schema -> withSchemas(
                        image,
                        schema,
                        image.subject(key.subject()).minus(key.version()),
                        image.ids(key.subject().context()).minus(schema),
                        referrers -> referrers.minus(key)))
                .orElse(image);
    }

    private static RegistryImage delete(RegistryImage image, LogEntry.SubjectDeleted deleted) {
        RegistryImage result = image;
        for (SchemaVersion schema : image.versions(deleted.subject())) {
            if (schema.version() <= deleted.version() && !schema.deleted()) {
                result = put(result, schema.asDeleted());
            }
        }
        return result;
    }

    private static RegistryImage clear(RegistryImage image, SubjectName subject) {
        RegistryImage result = image;
        for (SchemaVersion schema : image.within(subject)) {
            if (schema.deleted()) {
                result = remove(result, schema.key());
            }
        }
        return result;
    }

    private static RegistryImage reserve(RegistryImage image, LogEntry.IdsUsed used) {
        PMap<String, ContextIds> ids = image.ids;
        for (String context : used.highest().keySet()) {
            Integer highest = used.highest().get(context);
            if (highest != null) {
                ids = ids.plus(context, image.ids(context).usedUpTo(highest));
            }
        }
        return new RegistryImage(image.subjects, image.referrers, ids, image.configs, image.modes, image.namedContexts);
    }

    /** {@code change} makes the referrers of each version that the schema refers to. */
    private static RegistryImage withSchemas(
            RegistryImage image,
            SchemaVersion schema,
            SubjectVersions versions,
            ContextIds ids,
            UnaryOperator<PSortedSet<VersionKey>> change) {
        SubjectName subject = schema.subject();
        PMap<VersionKey, PSortedSet<VersionKey>> referrers = image.referrers;
        for (Reference reference : schema.content().references()) {
            VersionKey named =
                    new VersionKey(SubjectName.within(subject.context(), reference.subject()), reference.version());
            PSortedSet<VersionKey> changed = change.apply(referrers.getOrDefault(named, TreePSet.empty()));
            referrers = changed.isEmpty() ? referrers.minus(named) : referrers.plus(named, changed);
        }
        return new RegistryImage(
                versions.all().isEmpty() ? image.subjects.minus(subject) : image.subjects.plus(subject, versions),
                referrers,
                image.ids.plus(subject.context(), ids),
                image.configs,
                image.modes,
                image.namedContexts);
    }

    private static RegistryImage withConfigs(RegistryImage image, PMap<SubjectName, Config> configs) {
        return new RegistryImage(image.subjects, image.referrers, image.ids, configs, image.modes, image.namedContexts);
    }

    private static RegistryImage withModes(RegistryImage image, PMap<SubjectName, Mode> modes) {
        return new RegistryImage(image.subjects, image.referrers, image.ids, image.configs, modes, image.namedContexts);
    }

    private static RegistryImage withContexts(RegistryImage image, PSet<String> contexts) {
        return new RegistryImage(image.subjects, image.referrers, image.ids, image.configs, image.modes, contexts);
    }
}
