package io.ottla.server.cli.records;

import io.ottla.records.Format;
import io.ottla.records.KnownSchema;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.JsonData;
import io.ottla.records.codec.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} that say what its lines are. */
final class EncodingOptions {
    private static final String FORMATS = "text, hex, int, long, double or uuid";

    @Option(
            names = "--schema",
            description = "Values are JSON. Encode them with the newest schema of the subject TOPIC-value.")
    private boolean schema;

    @Option(names = "--subject", paramLabel = "SUBJECT", description = "The same with another subject.")
    private @Nullable String subject;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description = "The Protobuf message of the values (default: the schema's first).")
    private @Nullable String message;

    @Option(names = "--key-schema", description = "Keys are JSON. Encode them with the newest schema of TOPIC-key.")
    private boolean keySchema;

    @Option(names = "--key-subject", paramLabel = "SUBJECT", description = "The same with another subject.")
    private @Nullable String keySubject;

    @Option(names = "--key-as", paramLabel = "FORMAT", description = "Write keys as " + FORMATS + ".")
    private @Nullable Format keys;

    @Option(names = "--value-as", paramLabel = "FORMAT", description = "Write values as " + FORMATS + ".")
    private @Nullable Format values;

    @Mixin
    private RegistryAddress registry;

    /** Makes the bytes of a key or a value. */
    @FunctionalInterface
    interface Encoder {
        /** {@code message} is the Protobuf message that the line names. */
        byte[] encode(byte[] typed, @Nullable String message);
    }

    /** Whether keys or values are JSON for a schema. */
    boolean usesSchema(boolean key) {
        return key ? keySchema || keySubject != null : schema || subject != null || message != null;
    }

    boolean encodesKeys() {
        return keys != null || usesSchema(true);
    }

    /** Turns the typed bytes of a key or a value into those of the record. Fetches the schema at once. */
    Optional<Encoder> encoder(ClusterOptions cluster, String topic, boolean key) {
        Format format = key ? keys : values;
        if (format == Format.SCHEMA) {
            throw new UsageError("to encode with a schema, give " + (key ? "--key-schema" : "--schema") + " instead");
        }
        if (!usesSchema(key)) {
            return Optional.ofNullable(format).map(chosen -> (typed, ofLine) -> chosen.write(text(typed)));
        }
        if (format != null) {
            throw new UsageError("--" + (key ? "key" : "value") + "-as cannot be combined with a schema");
        }
        String name = Objects.requireNonNullElse(key ? keySubject : subject, topic + (key ? "-key" : "-value"));
        try {
            KnownSchema known = new KnownSchema(registry.catalog(cluster).latest(name));
            return Optional.of((typed, ofLine) ->
                    known.write(JsonData.require(text(typed)), key || message == null ? ofLine : message));
        } catch (SchemaCatalog.Missing missing) {
            throw new CommandFailure(
                    missing.getMessage() + ";" + registry.proposal(cluster, name)
                            + " register a schema with 'schema register', or name a subject with --"
                            + (key ? "key-" : "") + "subject",
                    missing);
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure(String.valueOf(outage.getMessage()), outage);
        }
    }

    /** A line that is read for its meaning may be Latin-1, as a file may. */
    static String text(byte[] typed) {
        try {
            return TextFiles.decode(typed, "the text");
        } catch (IOException e) {
            throw new UnfitData(String.valueOf(e.getMessage()));
        }
    }
}
