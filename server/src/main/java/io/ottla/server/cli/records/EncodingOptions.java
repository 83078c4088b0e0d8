package io.ottla.server.cli.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.records.Correction;
import io.ottla.records.Format;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Launcher;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "Values are JSON. Encode them with the newest schema of this subject.")
    private @Nullable String subject;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description = "The Protobuf message of the values (default: the schema's first).")
    private @Nullable String message;

    @Option(
            names = "--schema-version",
            paramLabel = "N",
            description = "Encode values with this version of the subject.")
    private @Nullable Integer version;

    @Option(
            names = "--key-schema-version",
            paramLabel = "N",
            description = "Encode keys with this version of the subject.")
    private @Nullable Integer keyVersion;

    @Option(names = "--key-schema", description = "Keys are JSON. Encode them with the newest schema of TOPIC-key.")
    private boolean keySchema;

    @Option(
            names = "--key-subject",
            paramLabel = "SUBJECT",
            description = "Keys are JSON. Encode them with the newest schema of this subject.")
    private @Nullable String keySubject;

    @Option(names = "--key-as", paramLabel = "FORMAT", description = "Write keys as " + FORMATS + ".")
    private @Nullable Format keys;

    @Option(names = "--value-as", paramLabel = "FORMAT", description = "Write values as " + FORMATS + ".")
    private @Nullable Format values;

    @Mixin
    private DescriptorOptions descriptors;

    @Mixin
    private RegistryAddress registry;

    /** Makes the bytes of a key or a value. */
    @FunctionalInterface
    interface Encoder {
        /** {@code decoding} is what the line says of that part, such as its version and its Protobuf message. */
        byte[] encode(byte[] typed, JsonNode decoding);
    }

    /** Whether keys or values are JSON for a schema. */
    boolean usesSchema(boolean key) {
        return namesSubject(key) || descriptors.covers(key, message) || (!key && message != null);
    }

    private boolean namesSubject(boolean key) {
        return key
                ? keySchema || keySubject != null || keyVersion != null
                : schema || subject != null || version != null;
    }

    boolean encodesKeys() {
        return keys != null || usesSchema(true);
    }

    /** Reads keys as they would be encoded. */
    Correction correction(ClusterOptions cluster, String topic) {
        return new Correction(
                topic,
                new RecordDecoder(
                                Format.SCHEMA,
                                Format.SCHEMA,
                                registry.catalog(cluster),
                                DecodingOptions.MAX_DECODED_MIB,
                                DecodeLimit.OF_COMMAND)
                        .reading(descriptors.message(true, message).orElse(null), null));
    }

    /** Whether the key of a line keeps its bytes, although keys are encoded. A version that was asked for is always used. */
    boolean keepsKey(Correction correction, ConsumerRecord<byte[], byte[]> read, JsonNode line) {
        return usesSchema(true) && keyVersion == null && correction.keepsKey(read, line.at("/decoded/key"), keySubject);
    }

    /** Turns the typed bytes of a key or a value into those of the record. Fetches the schema at once. */
    Optional<Encoder> encoder(ClusterOptions cluster, String topic, boolean key) {
        Format format = key ? keys : values;
        if (format == Format.SCHEMA) {
            throw new UsageError("to encode with a schema, give " + (key ? "--key-schema" : "--schema") + " instead");
        }
        if (!usesSchema(key)) {
            return Optional.ofNullable(format).map(chosen -> (typed, decoding) -> chosen.write(text(typed)));
        }
        if (format != null) {
            throw new UsageError("--" + (key ? "key" : "value") + "-as cannot be combined with a schema");
        }
        if (namesSubject(key) && descriptors.covers(key, message)) {
            throw new UsageError(
                    "encode " + (key ? "keys" : "values") + " either with a subject or with the descriptor file");
        }
        return descriptors
                .message(key, message)
                .<Encoder>map(described -> (typed, decoding) -> described.write(JsonData.require(text(typed))))
                .or(() -> Optional.of(ofSubject(cluster, topic, key)));
    }

    private Encoder ofSubject(ClusterOptions cluster, String topic, boolean key) {
        String name = Objects.requireNonNullElse(key ? keySubject : subject, topic + (key ? "-key" : "-value"));
        try {
            return new SubjectEncoder(
                    registry.catalog(cluster), name, key ? keyVersion : version, key ? null : message);
        } catch (SchemaCatalog.Missing missing) {
            if (missing.isDenied()) {
                throw new CommandFailure(
                        missing.getMessage() + "; an administrator can grant it with '" + Launcher.name() + " acl add'",
                        missing);
            }
            throw new CommandFailure(
                    missing.getMessage() + ";"
                            + ((key ? keyVersion : version) == null ? registry.proposal(cluster, name) : "")
                            + " register a schema with 'schema register', or name a subject with --"
                            + (key ? "key-" : "") + "subject",
                    missing);
        }
    }

    /** A line that is read for its meaning must be text. */
    static String text(byte[] typed) {
        try {
            return TextFiles.decode(typed, "the text");
        } catch (IOException e) {
            throw new UnfitData(String.valueOf(e.getMessage()));
        }
    }
}
