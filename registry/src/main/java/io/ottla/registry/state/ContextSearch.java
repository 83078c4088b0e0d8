package io.ottla.registry.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lookups in which a subject without a context also matches the subjects of that name in other contexts. */
public final class ContextSearch {
    private ContextSearch() {}

    /**
     * The result in the first context in which the lookup succeeds.
     *
     * @throws Refused the error of the asked subject, if the lookup fails everywhere
     */
    public static SchemaVersion first(
            RegistryImage image, SubjectName asked, Function<SubjectName, SchemaVersion> lookup) {
        try {
            return lookup.apply(asked);
        } catch (Refused notFound) {
            return namesakes(image, asked)
                    .flatMap(subject -> attempt(lookup, subject).stream())
                    .findFirst()
                    .orElseThrow(() -> notFound);
        }
    }

    /**
     * A schema by id. A use under the asked name in any context wins over other uses in the asked context.
     *
     * @throws Refused with 40403
     */
    public static SchemaVersion byId(RegistryImage image, SubjectName asked, int id) {
        return findById(image, asked, id).orElseThrow(() -> Refused.schemaNotFound(id));
    }

    /** As {@link #byId}, but empty if there is no such schema. */
    public static Optional<SchemaVersion> findById(RegistryImage image, SubjectName asked, int id) {
        Optional<SchemaVersion> inContext = Lookups.byId(image, asked, id);
        if (inContext.isPresent()
                && (image.ids.size() == 1 || inContext.get().subject().equals(asked))) {
            return inContext;
        }
        return namesakes(image, asked)
                .flatMap(subject ->
                        Lookups.byId(image, subject, id)
                                .filter(schema -> schema.subject().equals(subject))
                                .stream())
                .findFirst()
                .or(() -> inContext);
    }

    /**
     * The versions that use an id. The subject only selects the context.
     *
     * @throws Refused with 40403
     */
    public static List<SchemaVersion> uses(RegistryImage image, SubjectName asked, int id, boolean deleted) {
        return image.uses(byId(image, asked, id).subject().context(), id)
                .filter(schema -> deleted || !schema.deleted())
                .toList();
    }

    private static Stream<SubjectName> namesakes(RegistryImage image, SubjectName asked) {
        return asked.isWithin(SubjectName.GLOBAL)
                ? image.ids.keySet().stream()
                        .filter(context -> !context.startsWith(LogEntry.IdsUsed.EVERY_CONTEXT))
                        .sorted()
                        .map(context -> new SubjectName(context, asked.name()))
                        .filter(subject -> !subject.equals(asked))
                : Stream.empty();
    }

    private static Optional<SchemaVersion> attempt(Function<SubjectName, SchemaVersion> lookup, SubjectName subject) {
        try {
            return Optional.of(lookup.apply(subject));
        } catch (Refused notFound) {
            return Optional.empty();
        }
    }
}
