package io.ottla.records;

import io.ottla.records.codec.DecodeLimit;
import io.ottla.schemas.Framing;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.MalformedRecord;
import io.ottla.schemas.UnfitData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decodes keys and values that may name a schema. It does not repeat a lookup that failed, because each one waits. */
public final class FramedData {
    private static final int ID_FRAME_BYTES = 5;
    private static final int GUID_FRAME_BYTES = 17;
    private static final int CACHED_LOOKUPS = 1_000;
    /** About what a parsed schema takes for each character of its text. */
    private static final int BYTES_PER_SCHEMA_CHAR = 10;

    private static final int QUOTED_CHARS = 200;

    /** Registries count their ids up from 1 or 100,000. The second byte of a larger long or of a UUID is seldom zero. */
    private static final int LIKELY_ID_LIMIT = 1 << 24;

    private final SchemaCatalog catalog;
    private final int maxDecodedMib;
    private final DecodeLimit limit;
    private LruCache<List<Object>, Lookup> lookups = new LruCache<>(CACHED_LOOKUPS);
    /** The subjects and schema ids of data that could be nothing else. They decide for later data that could be a number. */
    private final Set<List<Object>> certain = new HashSet<>();

    private SchemaCatalog.@Nullable Unavailable outage;

    private boolean hindered;
    private long cachedChars;

    /** Whether JSON is also checked against its schema, and each schema against the topic's. */
    boolean checks;

    /** @param contexts as in {@link Payload} */
    private record Lookup(@Nullable KnownSchema schema, String problem, List<String> contexts) {}

    FramedData(SchemaCatalog catalog, int maxDecodedMib, DecodeLimit limit) {
        this.limit = limit;
        this.catalog = catalog;
        this.maxDecodedMib = maxDecodedMib;
    }

    /** Empty while only numbers and UUIDs were affected, which just look as if they named a schema. */
    Optional<SchemaCatalog.Unavailable> outage() {
        return hindered ? Optional.ofNullable(outage) : Optional.empty();
    }

    /** {@code header} names the schema if the bytes do not. */
    Payload show(String subject, byte @Nullable [] header, byte[] bytes) {
        if (header == null && !looksFramed(bytes)) {
            return Guesses.of(bytes);
        }
        return show(subject, header, bytes, header == null && mayBeNumberOrUuid(bytes));
    }

    /** Like {@code show}, but never shows the bytes as a number or a UUID. */
    Payload showBySchema(String subject, byte @Nullable [] header, byte[] bytes) {
        return header == null && !looksFramed(bytes) ? Format.SCHEMA.show(bytes) : show(subject, header, bytes, false);
    }

    /** Whether the registry has the subject, in any context. */
    boolean hasSubject(String subject) {
        Lookup latest = latest(subject);
        hindered |= outage != null;
        return latest.schema() != null || !latest.contexts().isEmpty();
    }

    private Lookup latest(String subject) {
        return find(subject, "latest", () -> {
            try {
                return new Lookup(new KnownSchema(catalog.latest(subject)), "", List.of());
            } catch (SchemaCatalog.Missing missing) {
                return new Lookup(null, "", catalog.namesakes(subject));
            }
        });
    }

    /** The reading by a schema of bytes that were guessed to be something else; empty if there is none. */
    Optional<Payload> otherReading(String subject, byte[] bytes) {
        try {
            return looksFramed(bytes) ? Optional.of(read(subject, null, bytes)) : Optional.empty();
        } catch (UnfitData | SchemaCatalog.Missing | MalformedRecord none) {
            return Optional.empty();
        }
    }

    private Payload show(String subject, byte @Nullable [] header, byte[] bytes, boolean mayBeOther) {
        try {
            Payload decoded = read(subject, header, bytes);
            Payload.Source schema = Objects.requireNonNull(decoded.schema());
            if (subject.equals(schema.subject()) || !decoded.contexts().isEmpty()) {
                return decoded;
            }
            // Every subject naming strategy but the topic's leaves it open which reading is meant.
            List<Object> use = List.of(subject, schema.id());
            if (!mayBeOther && certain.size() < CACHED_LOOKUPS) {
                certain.add(use);
            }
            return mayBeOther && !certain.contains(use) ? bothReadings(decoded, bytes) : decoded;
        } catch (UnfitData | SchemaCatalog.Missing | MalformedRecord failure) {
            hindered |= outage != null && !mayBeOther && failure instanceof SchemaCatalog.Missing;
            String reason = (failure instanceof MalformedRecord ? "the record " : "") + failure.getMessage();
            return mayBeOther
                    ? Guesses.ofBinary(bytes).asGuess("It may also name a schema, but " + lowered(reason))
                    : Guesses.of(bytes).withProblem(notDecoded(reason));
        }
    }

    private Payload read(String subject, byte @Nullable [] header, byte[] bytes) {
        ByteBuffer data = ByteBuffer.wrap(Framing.join(header, bytes));
        Lookup found = Framing.read(
                data,
                id -> find(subject, id, () -> byId(subject, id)),
                guid -> find(
                        subject,
                        guid,
                        () -> new Lookup(new KnownSchema(catalog.byGuid(subject, guid)), "", List.of())));
        KnownSchema schema = found.schema();
        if (schema == null) {
            throw new SchemaCatalog.Missing(found.problem());
        }
        if (bytes.length > (long) maxDecodedMib << 20) {
            throw new UnfitData("it is larger than " + maxDecodedMib + " MiB");
        }
        try {
            Payload read = schema.read(subject, data, bytes.length, limit, checks);
            KnownSchema expected = checks ? latest(subject).schema() : null;
            if (expected != null && schema.isForeign(subject, expected, read)) {
                read = read.withProblem("It has the " + read.format() + " schema "
                        + schema.source(subject, null).id() + ", which does not belong to " + subject);
            }
            return found.contexts().isEmpty() ? read : read.inOneOf(found.contexts());
        } catch (UnfitData unfit) {
            throw found.contexts().isEmpty()
                    ? unfit
                    : new UnfitData(
                            unfit.getMessage() + "; choose one of the contexts " + String.join(", ", found.contexts()));
        }
    }

    /** Where the subject itself lacks the id, the registry takes the first context whose subject of that name has it. */
    private Lookup byId(String subject, int id) {
        KnownSchema first = new KnownSchema(catalog.byId(subject, id));
        String chosen = first.source(subject, null).subject();
        if (first.isIn(subject) || subject.startsWith(":") || chosen == null || !chosen.startsWith(":")) {
            return new Lookup(first, "", List.of());
        }
        List<String> contexts = new ArrayList<>();
        boolean differ = false;
        for (String namesake : catalog.namesakes(subject)) {
            KnownSchema other = find(
                            namesake, id, () -> new Lookup(new KnownSchema(catalog.byId(namesake, id)), "", List.of()))
                    .schema();
            if (other != null && other.isIn(namesake)) {
                contexts.add(contextOf(namesake));
                differ |= !other.isLike(first);
            }
        }
        return new Lookup(first, "", differ ? contexts : List.of());
    }

    /** The context in the name of a subject; empty text for the default one. */
    static String contextOf(String subject) {
        int end = subject.startsWith(":.") ? subject.indexOf(':', 1) : -1;
        return end < 0 ? "" : subject.substring(1, end);
    }

    private static Payload bothReadings(Payload decoded, byte[] bytes) {
        int id = Objects.requireNonNull(decoded.schema()).id();
        Payload plain = Guesses.ofBinary(bytes);
        return bytes.length == Long.BYTES
                ? plain.asGuess("With schema " + id + ", which is not of this topic: "
                        + Payload.prefix(decoded.text(), QUOTED_CHARS))
                : decoded.asGuess("As a " + plain.format() + ": " + plain.text());
    }

    static String notDecoded(String reason) {
        return "Not decoded: " + lowered(reason);
    }

    private static String lowered(String sentence) {
        return sentence.startsWith("The ") ? "t" + sentence.substring(1) : sentence;
    }

    private Lookup find(String subject, Object name, Supplier<Lookup> ask) {
        if (cachedChars * BYTES_PER_SCHEMA_CHAR > limit.bytes() && lookups.get(List.of(subject, name)) == null) {
            lookups = new LruCache<>(CACHED_LOOKUPS);
            cachedChars = 0;
        }
        return lookups.get(List.of(subject, name), _ -> lookUp(ask));
    }

    private Lookup lookUp(Supplier<Lookup> ask) {
        try {
            if (outage == null) {
                Lookup found = ask.get();
                cachedChars += found.schema() == null ? 0 : found.schema().chars();
                return found;
            }
        } catch (SchemaCatalog.Missing missing) {
            return new Lookup(null, String.valueOf(missing.getMessage()), List.of());
        } catch (SchemaCatalog.Unavailable unavailable) {
            outage = unavailable;
        }
        return new Lookup(null, String.valueOf(outage.getMessage()), List.of());
    }

    /** Whether the bytes seem to name a schema. A small long also starts with a zero byte, but would name the schema 0. */
    public static boolean looksFramed(byte[] bytes) {
        if (bytes.length >= GUID_FRAME_BYTES && bytes[0] == 1) {
            return true;
        }
        int id = bytes.length >= ID_FRAME_BYTES && bytes[0] == 0
                ? ByteBuffer.wrap(bytes).getInt(1)
                : 0;
        return id > 0 && (id < LIKELY_ID_LIMIT || !mayBeNumberOrUuid(bytes));
    }

    /** Whether the bytes could just as well be a long or a UUID. */
    public static boolean mayBeNumberOrUuid(byte[] bytes) {
        return bytes.length == Long.BYTES
                || (bytes.length == 2 * Long.BYTES && Guesses.ofBinary(bytes).guess() != null);
    }
}
