package io.ottla.registry.state;

import io.ottla.schemas.Reference;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;

/** The registry's state at one offset of its log. Immutable; {@link Replay} builds the next image. */
public final class RegistryImage {
    /** Nothing at all. */
    public static final RegistryImage EMPTY = new RegistryImage(
            TreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePSet.empty());

    final PSortedMap<SubjectName, SubjectVersions> subjects;
    /** The versions that have a reference, by the version that it names. That may be -1, for the latest. */
    final PMap<VersionKey, PSortedSet<VersionKey>> referrers;

    final PMap<String, ContextIds> ids;
    final PMap<SubjectName, Config> configs;
    final PMap<SubjectName, Mode> modes;
    final PSet<String> namedContexts;

    RegistryImage(
            PSortedMap<SubjectName, SubjectVersions> subjects,
            PMap<VersionKey, PSortedSet<VersionKey>> referrers,
            PMap<String, ContextIds> ids,
            PMap<SubjectName, Config> configs,
            PMap<SubjectName, Mode> modes,
            PSet<String> namedContexts) {
        this.subjects = subjects;
        this.referrers = referrers;
        this.ids = ids;
        this.configs = configs;
        this.modes = modes;
        this.namedContexts = namedContexts;
    }

    SubjectVersions subject(SubjectName subject) {
        SubjectVersions versions = subjects.get(subject);
        return versions == null ? SubjectVersions.NONE : versions;
    }

    /** Every version of a subject, deleted ones too, in their order; empty if there is no such subject. */
    public Collection<SchemaVersion> versions(SubjectName subject) {
        return subject(subject).all().values();
    }

    /** The versions of a subject that are not deleted, in their order. */
    public Collection<SchemaVersion> liveVersions(SubjectName subject) {
        return subject(subject).live().values();
    }

    /** The versions of a subject, the newest first. The stream is lazy. */
    public Stream<SchemaVersion> newestFirst(SubjectName subject, boolean deletedToo) {
        return subject(subject).newestFirst(deletedToo);
    }

    /** The version at a place, deleted or not. */
    public Optional<SchemaVersion> version(VersionKey key) {
        return Optional.ofNullable(subject(key.subject()).all().get(key.version()));
    }

    /** The newest version that is not deleted. */
    public Optional<SchemaVersion> latest(SubjectName subject) {
        return newestFirst(subject, false).findFirst();
    }

    /** All subjects, those without live versions too, in order. */
    public Collection<SubjectName> subjects() {
        return subjects.keySet();
    }

    /** Every version of everything. */
    public Stream<SchemaVersion> all() {
        return subjects.values().stream().flatMap(versions -> versions.all().values().stream());
    }

    /** Where an id is used, in the order of subjects and versions. The stream is lazy. */
    public Stream<SchemaVersion> uses(String context, int id) {
        return versionsAt(ids(context).usesOf(id));
    }

    /** The versions of one subject that have an id, in their order. */
    Stream<SchemaVersion> uses(SubjectName subject, int id) {
        return versionsAt(ids(subject.context())
                .usesOf(id)
                .subSet(
                        new VersionKey(subject, Integer.MIN_VALUE),
                        true,
                        new VersionKey(subject, Integer.MAX_VALUE),
                        true));
    }

    private Stream<SchemaVersion> versionsAt(Collection<VersionKey> keys) {
        return keys.stream().map(this::version).flatMap(Optional::stream);
    }

    /** The ids of a content in each context that has it. */
    public SortedMap<String, Integer> idsOf(UUID guid) {
        SortedMap<String, Integer> result = new TreeMap<>();
        ids.forEach((context, known) -> {
            Integer id = known.byGuid().get(guid);
            if (id != null) {
                result.put(context, id);
            }
        });
        return result;
    }

    /** The highest id ever given out in a context; 0 if none was. */
    public int highestId(String context) {
        return ids(context).highest();
    }

    /** The contexts that have a name or anything in them, and the default one. */
    public SortedSet<String> contexts() {
        SortedSet<String> contexts = new TreeSet<>(namedContexts);
        contexts.add(SubjectName.DEFAULT_CONTEXT);
        contexts.addAll(ids.keySet().stream().filter(this::hasSubjectIn).toList());
        return contexts;
    }

    /** Whether it is among the {@link #contexts}. */
    boolean hasContext(String context) {
        return context.equals(SubjectName.DEFAULT_CONTEXT) || namedContexts.contains(context) || hasSubjectIn(context);
    }

    boolean hasSubjectIn(String context) {
        SubjectName first = context.startsWith(".") ? subjects.ceilingKey(new SubjectName(context, "")) : null;
        return first != null && first.context().equals(context);
    }

    /**
     * The scopes that took a setting or their mode from {@code /config} or {@code /mode} at {@code ottla.version} 1, and do not now. Empty
     * unless a schema was registered at that level.
     */
    public List<SubjectName> scopesChangedSinceLevel1() {
        Config global = ownConfig(SubjectName.GLOBAL).orElse(Config.none());
        List<SubjectName> changed = contexts().stream()
                .map(context -> new SubjectName(context, ""))
                .filter(scope -> !config(scope)
                                .equals(ownConfig(scope)
                                        .orElse(Config.none())
                                        .inheriting(global)
                                        .withDefaultLevel())
                        || mode(scope)
                                != ownMode(scope)
                                        .or(() -> ownMode(SubjectName.GLOBAL))
                                        .orElse(Mode.READWRITE))
                .filter(scope -> !scope.equals(SubjectName.GLOBAL))
                .toList();
        return !changed.isEmpty() && all().anyMatch(SchemaVersion::isFromLevel1) ? changed : List.of();
    }

    /** The configuration of exactly this scope. */
    public Optional<Config> ownConfig(SubjectName scope) {
        return Optional.ofNullable(configs.get(scope));
    }

    /**
     * The effective configuration. Each field is the subject's own, else its context's, else that of all contexts. A subject with a
     * configuration takes the switches that are still missing from {@code /config}, as in Confluent's registry.
     */
    public Config config(SubjectName subject) {
        Optional<Config> own = ownConfig(subject);
        Config inherited = Stream.of(subject.ofContext(), SubjectName.ALL_CONTEXTS)
                .flatMap(scope -> ownConfig(scope).stream())
                .reduce(own.orElse(Config.none()), Config::inheriting);
        Config switches = own.flatMap(_ -> ownConfig(SubjectName.GLOBAL))
                .orElse(Config.none())
                .switches();
        return inherited.inheriting(switches).withDefaultLevel();
    }

    /** The mode of exactly this scope. */
    public Optional<Mode> ownMode(SubjectName scope) {
        return Optional.ofNullable(modes.get(scope));
    }

    /** The mode that holds for a subject: its own, else its context's, else that of all contexts. */
    public Mode mode(SubjectName subject) {
        return ownMode(subject)
                .or(() -> ownMode(subject.ofContext()))
                .or(() -> ownMode(SubjectName.ALL_CONTEXTS))
                .orElse(Mode.READWRITE);
    }

    /** The versions that refer to this one. */
    public List<SchemaVersion> referrers(VersionKey key, Lookups.Seen seen) {
        boolean isLatest = latest(key.subject()).map(SchemaVersion::key).equals(Optional.of(key));
        return Stream.of(key, isLatest ? new VersionKey(key.subject(), -1) : key)
                .flatMap(named -> Stream.ofNullable(referrers.get(named)))
                .flatMap(this::versionsAt)
                .filter(seen::sees)
                .distinct()
                .toList();
    }

    /** The version that a reference in this context points to. Version -1 means the latest one. */
    VersionKey target(String context, Reference reference) {
        SubjectName subject = SubjectName.within(context, reference.subject());
        VersionKey named = new VersionKey(subject, reference.version());
        return reference.version() == -1
                ? latest(subject).map(SchemaVersion::key).orElse(named)
                : named;
    }

    /** All versions of a subject or of a whole context, including soft-deleted ones. */
    List<SchemaVersion> within(SubjectName scope) {
        return scope.name().isEmpty()
                ? subjects.tailMap(scope, true).entrySet().stream()
                        .takeWhile(subject -> subject.getKey().isWithin(scope))
                        .flatMap(subject -> subject.getValue().all().values().stream())
                        .toList()
                : List.copyOf(versions(scope));
    }

    /** The subject that this name stands for: another one if its configuration names an alias. */
    public SubjectName aliased(SubjectName subject) {
        return ownConfig(subject)
                .flatMap(config -> config.text("alias"))
                .filter(alias -> !alias.isEmpty())
                .map(alias -> SubjectName.within(subject.context(), alias))
                .orElse(subject);
    }

    /** The names that stand for this subject besides its own. */
    public List<SubjectName> aliases(SubjectName subject) {
        return configs.keySet().stream()
                .filter(scope -> !scope.equals(subject) && aliased(scope).equals(subject))
                .sorted()
                .toList();
    }

    ContextIds ids(String context) {
        ContextIds known = ids.get(context);
        return known == null ? ContextIds.NONE : known;
    }

    /** Everything in it, for comparisons in tests and for the log of a failure. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RegistryImage image
                && subjects.equals(image.subjects)
                && ids.equals(image.ids)
                && configs.equals(image.configs)
                && modes.equals(image.modes)
                && namedContexts.equals(image.namedContexts);
    }

    @Override
    public int hashCode() {
        return subjects.hashCode();
    }

    @Override
    public String toString() {
        return "subjects " + subjects + ", ids " + ids + ", configs " + configs + ", modes " + modes + ", contexts "
                + namedContexts;
    }
}
