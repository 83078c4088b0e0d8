package io.ottla.registry.state;

import io.ottla.schemas.SchemaType;
import io.ottla.schemas.TagChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;

/** Registers schemas. A schema is first looked up leniently, as sent; only a new one is validated strictly. */
public final class Registration {
    private final int textLimit;

    private final Candidates candidates;
    private final SchemaMatcher matcher;

    private final CompatibilityCheck compatibility;

    /**
     * With a limit.
     *
     * @param textLimit the longest schema, in characters
     */
    public Registration(SchemaReader reader, int textLimit) {

        this.textLimit = textLimit;

        this.matcher = new SchemaMatcher(reader);
        this.candidates = new Candidates(reader);
        this.compatibility = new CompatibilityCheck(reader);
    }

    /**
     * A schema to register.
     *
     * @param subject the subject
     * @param content as sent
     * @param id the id it must have; only where schemas are imported
     * @param version the version it must have
     * @param normalize whether to keep it normalized
     * @param tags changes of the tags in its text
     */
    public record Request(
            SubjectName subject,
            SchemaContent content,
            OptionalInt id,
            OptionalInt version,
            boolean normalize,
            TagChange tags) {
        /** A schema as it is, with the next id and version. */
        public static Request of(SubjectName subject, SchemaContent content) {
            return new Request(subject, content, OptionalInt.empty(), OptionalInt.empty(), false, TagChange.NONE);
        }
    }

    /**
     * Looks for the schema in its subject, and checks a new one. That may take long.
     *
     * @throws Refused if it may not be registered
     */
    public Checked check(RegistryImage image, Request request) {
        SubjectName subject = image.aliased(request.subject());
        requireSubject(subject);
        if (request.content().text().length() > textLimit) {
            throw Refused.schemaTooLarge(textLimit);
        }
        Optional<SchemaVersion> asSent = existingAsSent(image, subject, request);
        if (asSent.isPresent()) {
            return new Checked.Existing(asSent.get());
        }
        Candidate candidate = request.id().isPresent()
                ? candidates.asSent(image, subject, request.content(), request.normalize())
                : candidates.complete(image, subject, request.content(), request.normalize(), request.tags());
        Optional<SchemaVersion> same = existing(image, subject, candidate, request);

        if (same.isPresent()) {
            return new Checked.Existing(same.get());
        }
        requireMode(image, subject, request.id());
        Function<RegistryImage, Decision<SchemaVersion>> placement =
                request.id().isPresent()
                        ? imported(image, subject, candidate, request)
                        : appended(image, subject, candidate, request);
        Basis basis = Basis.of(image, request, candidate);
        return (Checked.New) newer -> Optional.of(newer)
                .filter(now -> basis.holdsIn(Basis.of(now, request, candidate)))
                .map(placement);
    }

    /** What the checks of a new version read. Other subjects may change meanwhile, but for those that it refers to. */
    private record Basis(SubjectVersions versions, List<Object> others) {
        static Basis of(RegistryImage image, Request request, Candidate candidate) {
            SubjectName subject = image.aliased(request.subject());
            return new Basis(
                    image.subject(subject),
                    List.of(
                            subject,
                            image.config(subject),
                            image.mode(subject),
                            candidate.content().references().stream()
                                    .map(reference -> image.version(image.target(subject.context(), reference)))
                                    .toList(),
                            request.id().stream()
                                    .mapToObj(id -> image.uses(subject.context(), id)
                                            .findFirst()
                                            .map(SchemaVersion::content))
                                    .toList()));
        }

        @SuppressWarnings("ReferenceEquality") // Comparing the contents would walk through all versions.
        boolean holdsIn(Basis newer) {
            return versions == newer.versions && others.equals(newer.others);
        }
    }

    /** What is wrong with registering this; empty if nothing is. */
    public List<String> problems(RegistryImage image, SubjectName asked, SchemaContent content, boolean normalize) {
        SubjectName subject = image.aliased(asked);
        return compatibility.problems(image, subject, validated(image, subject, content, normalize));
    }

    /**
     * What is wrong with this beside one version; empty if nothing is.
     *
     * @param version a number, or the word latest; without any latest there is nothing to compare with
     * @throws Refused if there is no such version
     */
    public List<String> problemsWith(
            RegistryImage image, SubjectName asked, String version, SchemaContent content, boolean normalize) {
        SubjectName subject = image.aliased(asked);
        Candidate candidate = validated(image, subject, content, normalize);
        if (Versions.isLatest(version)) {
            return image.latest(subject)
                    .map(latest -> compatibility.problemsWith(image, latest, candidate))
                    .orElse(List.of());
        }
        int number = Versions.number(version);
        SchemaVersion schema = image.version(new VersionKey(subject, number))
                .filter(found -> !found.deleted())
                .orElseThrow(() -> Refused.versionNotFound(number));
        return compatibility.problemsWith(image, schema, candidate);
    }

    private static void requireSubject(SubjectName subject) {
        String name = subject.name();
        if (name.isBlank()
                || name.equals("__GLOBAL")
                || name.equals("__EMPTY")
                || subject.isWithin(SubjectName.ALL_CONTEXTS)) {
            throw Refused.invalidSubject(subject);
        }
    }

    /** Looks for the schema before it inherits metadata and rules, unless the request or the configuration changes it. */
    private Optional<SchemaVersion> existingAsSent(RegistryImage image, SubjectName subject, Request request) {
        if (request.content().text().isBlank()
                || !request.tags().isEmpty()
                || image.config(subject).hasDefaultsOrOverrides()) {
            return Optional.empty();
        }
        return existing(
                image, subject, candidates.asSent(image, subject, request.content(), request.normalize()), request);
    }

    private Optional<SchemaVersion> existing(
            RegistryImage image, SubjectName subject, Candidate candidate, Request request) {
        return matcher.find(image, subject, candidate, schema -> !schema.deleted() && isAsked(request, schema));
    }

    private Candidate validated(RegistryImage image, SubjectName subject, SchemaContent content, boolean normalize) {
        Candidate candidate = candidates.complete(image, subject, content, normalize, TagChange.NONE);
        candidates.validateNew(image, subject, candidate);
        return candidate;
    }

    private static boolean isAsked(Request request, SchemaVersion same) {
        boolean version = request.version().isEmpty() || request.version().getAsInt() == same.version();
        return version && (request.id().isEmpty() || request.id().getAsInt() == same.id());
    }

    private static void requireMode(RegistryImage image, SubjectName subject, OptionalInt id) {
        Mode mode = image.mode(subject);
        String place = "Subject " + subject.name() + " in context " + subject.context();
        if (mode.isReadOnly()) {
            throw Refused.notPermitted(place + " is in read-only mode");
        }
        if (id.isPresent() && mode != Mode.IMPORT) {
            throw Refused.notPermitted(place + " is not in import mode");
        }
        if (id.isEmpty() && mode == Mode.IMPORT) {
            throw Refused.notPermitted(place + " is in import mode: the schema must come with its id");
        }
    }

    private Function<RegistryImage, Decision<SchemaVersion>> appended(
            RegistryImage image, SubjectName subject, Candidate candidate, Request request) {
        candidates.validateNew(image, subject, candidate);
        List<String> problems = compatibility.problems(image, subject, candidate);
        if (!problems.isEmpty()) {
            throw Refused.incompatible(subject, problems.toString());
        }
        int version = nextVersion(image, subject);
        if (request.version().isPresent() && request.version().getAsInt() != version) {
            throw Refused.invalidSchema("version " + request.version().getAsInt() + " is not the next one, " + version);
        }
        SchemaContent sent = candidate.content();
        SchemaContent content =
                request.version().isPresent() || sent.property(Metadata.VERSION).isPresent()
                        ? sent.withContract(Metadata.withVersion(sent.metadata(), version), sent.ruleSet())
                        : sent;
        UUID guid = Guids.standard(content);
        return newer -> put(newer, new VersionKey(subject, version), idFor(newer, subject, content), content, guid);
    }

    private static int idFor(RegistryImage image, SubjectName subject, SchemaContent content) {
        ContextIds ids = image.ids(subject.context());
        int highest = Math.max(ids.highest(), image.highestId(LogEntry.IdsUsed.EVERY_CONTEXT));
        int id = ids.idOf(content).orElse(highest + 1);
        if (id <= 0) {
            throw Refused.notPermitted("All ids of context " + subject.context() + " have been used");
        }
        return id;
    }

    private Function<RegistryImage, Decision<SchemaVersion>> imported(
            RegistryImage image, SubjectName subject, Candidate candidate, Request request) {
        int id = request.id().getAsInt();
        boolean taken =
                image.uses(subject.context(), id).limit(1).anyMatch(use -> !matcher.matches(image, candidate, use));
        if (taken) {
            throw Refused.notPermitted("Overwrite new schema with id " + id + " is not permitted.");
        }
        int version = request.version().orElse(nextVersion(image, subject));
        Optional<SchemaVersion> before = image.version(new VersionKey(subject, version));
        if (before.isPresent() && before.get().id() != id) {
            throw Refused.idDoesNotMatch(id, before.get().id());
        }
        // The source registry hashed its own layout of a .proto file, which is the text as sent.
        SchemaContent hashed =
                candidate.content().type() == SchemaType.PROTOBUF ? request.content() : candidate.content();
        UUID guid = Guids.standard(hashed);
        return newer -> put(newer, new VersionKey(subject, version), id, candidate.content(), guid);
    }

    private static int nextVersion(RegistryImage image, SubjectName subject) {
        return image.newestFirst(subject, true)
                        .findFirst()
                        .map(SchemaVersion::version)
                        .orElse(0)
                + 1;
    }

    /** An id that is in use keeps its guid. Older soft-deleted versions with the same id go, unless they are referenced. */
    private static Decision<SchemaVersion> put(
            RegistryImage image, VersionKey key, int id, SchemaContent content, UUID newGuid) {
        String context = key.subject().context();
        UUID guid = image.uses(context, id).findFirst().map(SchemaVersion::guid).orElse(newGuid);
        SchemaVersion schema = new SchemaVersion(key.subject(), key.version(), id, content, false, 0, guid);
        List<LogEntry> entries = new ArrayList<>();
        if (!image.hasContext(context)) {
            entries.add(new LogEntry.ContextPut(context));
        }
        entries.add(new LogEntry.SchemaPut(schema));
        image.uses(key.subject(), id)
                .filter(old -> old.deleted() && old.version() < key.version())
                .filter(old -> image.referrers(old.key(), Lookups.Seen.ALL).isEmpty())
                .forEach(old -> entries.add(new LogEntry.SchemaRemoved(old.key())));
        return new Decision<>(entries, schema);
    }
}
