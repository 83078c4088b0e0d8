package io.ottla.http.rest.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.ottla.http.rest.format.Decoded;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.format.SchemaFormats.Encoded;
import io.ottla.http.rest.format.SchemaFormats.Field;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.records.KnownSchema;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.TooLargeData;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.api.SubjectRights;
import io.ottla.registry.state.Lookups;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.store.Outcome;
import io.ottla.schemas.DataRules;
import io.ottla.schemas.Framing;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.MalformedRecord;
import io.ottla.schemas.UnfitData;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Encodes and decodes keys and values with the schemas of the node's registry. Thread-safe; the methods block on the
 * registry.
 */
public final class RegistryFormats implements SchemaFormats {
    /** The setting that accepts null data whatever the schema says. */
    public static final String ALLOW_NULL = "null.request.body.always.publishes.empty.record";

    private static final int INVALID_SCHEMA = 42205;
    private static final int SERIALIZATION = 42207;
    private static final int UNAVAILABLE = 50002;
    private static final int REGISTRYS_INVALID_SCHEMA = 42201;
    private static final long REGISTRY_TIMEOUT_SECONDS = 30;

    private final SchemaRegistry registry;
    private final SchemaChoice choice;
    private final boolean allowNull;
    private final Rights rights;
    private final boolean strict;

    /** Formats by the schemas of this registry. */
    public RegistryFormats(SchemaRegistry registry, boolean allowNull) {
        this(registry, new SchemaChoice(registry), allowNull, Rights.ALL, false);
    }

    private RegistryFormats(
            SchemaRegistry registry, SchemaChoice choice, boolean allowNull, Rights rights, boolean strict) {
        this.registry = registry;
        this.choice = choice;
        this.allowNull = allowNull;
        this.rights = rights;
        this.strict = strict;
    }

    @Override
    public RegistryFormats limitedTo(Rights caller) {
        return new RegistryFormats(registry, choice, allowNull, caller, strict);
    }

    @Override
    public RegistryFormats strict() {
        return new RegistryFormats(registry, choice, allowNull, rights, true);
    }

    private KnownSchema permitted(SchemaChoice.Chosen chosen) {
        SubjectRights.requireSchema(rights, registry.seen(), chosen.schema());
        try {
            return new KnownSchema(chosen.entry());
        } catch (SchemaCatalog.Missing unreadable) {
            throw HttpError.coded(INVALID_SCHEMA, String.valueOf(unreadable.getMessage()));
        }
    }

    private byte[] encode(KnownSchema schema, JsonNode data) {
        try {
            return schema.codec().encode(data, strict);
        } catch (InvalidSchema invalid) {
            throw HttpError.coded(INVALID_SCHEMA, "The schema cannot check data: " + invalid.getMessage());
        }
    }

    @Override
    public Encoded encode(Field field, JsonNode data) {
        SchemaChoice.Chosen chosen = choice.of(field, rights);
        SchemaVersion schema = chosen.schema();
        KnownSchema known = permitted(chosen);
        known.ruleInTheWay(DataRules.WRITE).ifPresent(why -> {
            throw HttpError.coded(SERIALIZATION, "The " + why);
        });
        try {
            return new Encoded(
                    Framing.withId(schema.id(), encode(known, data)),
                    SchemaNames.format(schema.content().type()),
                    schema.subject().qualified(),
                    schema.id(),
                    schema.version());
        } catch (UnfitData unfit) {
            throw HttpError.of(
                    400,
                    "The " + (field.key() ? "key" : "value") + " is refused by schema " + schema.id() + ": "
                            + unfit.getMessage());
        }
    }

    @Override
    public void requireNullable(Field field) {
        if (allowNull
                || Stream.of(
                                field.schema(),
                                field.schemaId(),
                                field.schemaVersion(),
                                field.subject(),
                                field.subjectNameStrategy())
                        .allMatch(Optional::isEmpty)) {
            return;
        }
        try {
            encode(permitted(choice.of(field, rights)), NullNode.getInstance());
        } catch (UnfitData unfit) {
            throw HttpError.of(
                    400,
                    "The schema does not allow null; to send a null " + (field.key() ? "key" : "value")
                            + ", name no schema for it or set ottla.rest." + ALLOW_NULL + "=true");
        }
    }

    @Override
    public Decoded decode(Optional<String> type, Written written) {
        ByteBuffer framed = written.framed();
        try {
            SchemaChoice.Chosen chosen = choice.namedIn(framed, written.subject());
            KnownSchema schema = permitted(chosen);
            String found = SchemaNames.format(chosen.entry().type());
            if (!type.orElse(found).equals(found)) {
                throw undecodable("its schema is of another kind, " + found);
            }
            schema.ruleInTheWay(DataRules.READ).ifPresent(why -> {
                throw undecodable(why);
            });
            return new Decoded(found, schema.codec().decode(framed.slice(), DecodeLimit.OF_NODE));
        } catch (MalformedRecord e) {
            throw undecodable("the record " + e.getMessage());
        } catch (TooLargeData tooLarge) {
            throw HttpError.coded(TOO_LARGE, String.valueOf(tooLarge.getMessage()));
        } catch (UnfitData unfit) {
            throw undecodable(String.valueOf(unfit.getMessage()));
        } catch (HttpError error) {
            throw error.code() == INVALID_SCHEMA ? undecodable(error.reason()) : error;
        }
    }

    @Override
    public void requireReadable(Written written) {
        if (rights.authority().enforcesAcls()) {
            SubjectRights.requireSchema(
                    rights,
                    registry.seen(),
                    choice.namedIn(written.framed(), written.subject()).schema());
        }
    }

    static Optional<SchemaVersion> byGuid(SchemaRegistry registry, UUID guid) {
        return Lookups.byGuid(registry.seen(), guid).or(() -> ask(registry, image -> Lookups.byGuid(image, guid)));
    }

    /** Turns the refusal of a stored schema into HTTP's. */
    static <T> T refusing(Supplier<T> work) {
        try {
            return work.get();
        } catch (Refused refused) {
            throw HttpError.coded(INVALID_SCHEMA, refused.refusal().message());
        }
    }

    /** What a question about the newest state is answered with. */
    static <T> T ask(SchemaRegistry registry, Function<RegistryImage, T> question) {
        return await(registry.read(question));
    }

    /** Waits for the registry; fails with a refusal that tells what it refused. */
    static <T> T await(CompletionStage<Outcome<T>> asked) {
        Outcome<T> outcome;
        try {
            outcome = asked.toCompletableFuture().get(REGISTRY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw HttpError.coded(UNAVAILABLE, "The node is being stopped");
        } catch (ExecutionException | TimeoutException e) {
            throw HttpError.coded(UNAVAILABLE, "The schema registry does not answer: " + e.getMessage());
        }
        if (outcome instanceof Outcome.Rejected<T> rejected) {
            int code = rejected.refusal().code();
            throw HttpError.coded(
                    code == REGISTRYS_INVALID_SCHEMA ? INVALID_SCHEMA : SERIALIZATION,
                    rejected.refusal().message());
        }
        return ((Outcome.Done<T>) outcome).answer();
    }

    /** There is no such schema. */
    static HttpError unknown(int id) {
        return HttpError.coded(
                SERIALIZATION, Refused.schemaNotFound(id).refusal().message());
    }

    /** The schema is not of the kind that the client says its data is. */
    static HttpError otherKind(String asked, String found) {
        return HttpError.coded(
                SERIALIZATION, "The data is to be " + asked + ", but its schema is of the kind " + found);
    }

    static HttpError undecodable(String why) {
        return HttpError.coded(408, UNDECODABLE, "Error reading message: " + why);
    }
}
