package io.ottla.http.rest.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.ottla.http.rest.format.DataFormat;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.format.SchemaFormats.Encoded;
import io.ottla.http.rest.format.SchemaFormats.Field;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.TooLargeData;
import io.ottla.records.codec.UnfitData;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.api.SubjectRights;
import io.ottla.registry.state.Lookups;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.registry.store.Outcome;
import io.ottla.schemas.DataRules;
import io.ottla.schemas.Framing;
import io.ottla.schemas.MalformedRecord;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Encodes and decodes keys and values with the schemas of the node's registry. Thread-safe; the methods block on the
 * registry.
 */
public final class RegistryFormats implements SchemaFormats {
    /** The setting that accepts null data whatever the schema says. */
    public static final String ALLOW_NULL = "null.request.body.always.publishes.empty.record";

    private static final int UNDECODABLE = 40801;
    private static final int INVALID_SCHEMA = 42205;
    private static final int SERIALIZATION = 42207;
    private static final int UNAVAILABLE = 50002;
    private static final int REGISTRYS_INVALID_SCHEMA = 42201;
    private static final long PATIENCE_SECONDS = 30;

    private final SchemaRegistry registry;
    private final SchemaChoice choice;
    private final Codecs codecs;
    private final boolean allowNull;
    private final Rights rights;

    /** Formats by the schemas of this registry. */
    public RegistryFormats(SchemaRegistry registry, boolean allowNull) {
        this.allowNull = allowNull;
        this.registry = registry;
        this.codecs = new Codecs(registry);
        this.choice = new SchemaChoice(registry, codecs);
        this.rights = Rights.ALL;
    }

    private RegistryFormats(RegistryFormats shared, Rights rights) {
        this.allowNull = shared.allowNull;
        this.registry = shared.registry;
        this.codecs = shared.codecs;
        this.choice = shared.choice;
        this.rights = rights;
    }

    @Override
    public RegistryFormats limitedTo(Rights caller) {
        return new RegistryFormats(this, caller);
    }

    private SchemaVersion permitted(SchemaVersion schema) {
        SubjectRights.requireSchema(rights, registry.seen(), schema);
        return schema;
    }

    @Override
    public Encoded encode(Field field, JsonNode data) {
        SchemaVersion schema = permitted(choice.of(field, rights));
        unsupportedRule(DataRules.WRITE, schema).ifPresent(why -> {
            throw HttpError.coded(SERIALIZATION, why);
        });
        byte[] bytes;
        try {
            bytes = codecs.of(schema).encode(data);
        } catch (UnfitData unfit) {
            throw HttpError.of(400, String.valueOf(unfit.getMessage()));
        }
        return new Encoded(
                Framing.withId(schema.id(), bytes),
                SchemaNames.format(schema.content().type()),
                schema.subject().qualified(),
                schema.id(),
                schema.version());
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
            codecs.of(permitted(choice.of(field, rights))).encode(NullNode.getInstance());
        } catch (UnfitData unfit) {
            throw HttpError.of(
                    400,
                    "The schema does not allow null; to send a null " + (field.key() ? "key" : "value")
                            + ", name no schema for it or set ottla.rest." + ALLOW_NULL + "=true");
        }
    }

    @Override
    public JsonNode decode(String type, Written written) {
        ByteBuffer framed = written.framed();
        SchemaVersion schema = permitted(named(SubjectName.of(written.subject()), framed));
        if (!SchemaNames.format(schema.content().type()).equals(type)) {
            throw undecodable("its schema is of another kind, "
                    + SchemaNames.format(schema.content().type()));
        }
        unsupportedRule(DataRules.READ, schema).ifPresent(why -> {
            throw undecodable(why);
        });
        try {
            return DataFormat.JSON
                    .read(codecs.of(schema).decode(framed.slice(), DecodeLimit.OF_NODE))
                    .orElseThrow(() -> undecodable("The data cannot be represented as JSON"));
        } catch (TooLargeData tooLarge) {
            throw HttpError.coded(TOO_LARGE, String.valueOf(tooLarge.getMessage()));
        } catch (UnfitData unfit) {
            throw undecodable(String.valueOf(unfit.getMessage()));
        } catch (HttpError error) {
            throw error.status() == 422 ? undecodable(error.reason()) : error;
        }
    }

    /** The schema that the record's id or guid identifies. */
    private SchemaVersion named(SubjectName subject, ByteBuffer framed) {
        try {
            return Framing.read(
                    framed,
                    id -> choice.byId(subject, id).orElseThrow(() -> undecodable("there is no schema " + id)),
                    guid -> Lookups.byGuid(registry.seen(), guid)
                            .or(() -> ask(registry, image -> Lookups.byGuid(image, guid)))
                            .orElseThrow(() -> undecodable("there is no schema " + guid)));
        } catch (MalformedRecord e) {
            throw undecodable("the record " + e.getMessage());
        }
    }

    private static Optional<String> unsupportedRule(DataRules rules, SchemaVersion schema) {
        return rules.firstRequired(schema.content().ruleSet(), Map.of())
                .map(rule -> "Schema " + schema.id() + " has " + rule
                        + ", which the REST proxy cannot execute; use a client that has the executor");
    }

    /** What a question about the newest state is answered with. */
    static <T> T ask(SchemaRegistry registry, Function<RegistryImage, T> question) {
        return await(registry.read(question));
    }

    /** Waits for the registry; fails with a refusal that tells what it refused. */
    static <T> T await(CompletionStage<Outcome<T>> asked) {
        Outcome<T> outcome;
        try {
            outcome = asked.toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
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

    private static HttpError undecodable(String why) {
        return HttpError.coded(408, UNDECODABLE, "Error reading message: " + why);
    }
}
