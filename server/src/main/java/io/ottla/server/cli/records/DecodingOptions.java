package io.ottla.server.cli.records;

import io.ottla.records.Format;
import io.ottla.records.RecordDecoder;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.search.RecordFilter;
import io.ottla.schemas.UnfitData;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code tail} that decode and filter records. */
final class DecodingOptions {
    static final int MAX_DECODED_MIB = 64;
    private static final String FORMATS = "auto, schema, text, hex, int, long, double or uuid";

    @Option(
            names = "--decode",
            description = "Print keys, values and headers as the console shows them, with the schemas of the registry.")
    private boolean decode;

    @Option(names = "--key-as", paramLabel = "FORMAT", description = "Decode keys as " + FORMATS + ".")
    private @Nullable Format keys;

    @Option(names = "--value-as", paramLabel = "FORMAT", description = "Decode values as " + FORMATS + ".")
    private @Nullable Format values;

    @Option(names = "--key-equals", paramLabel = "KEY", description = "Only records with this decoded key.")
    private @Nullable String key;

    @Option(
            names = "--contains",
            paramLabel = "TEXT",
            description = "Only records with this text, in any case, in the decoded key, value or headers.")
    private @Nullable String text;

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Only records whose field meets a condition, such as 'id = 5 or id = 6'. May be repeated.")
    private List<String> where = List.of();

    @Option(names = "--undecodable", description = "Only records whose key or value is not of its schema. Says why.")
    private boolean undecodable;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Look schema ids up in this context of the registry, such as .eu.")
    private String context = "";

    @Option(names = "--message", paramLabel = "NAME", description = "Values are this message of the descriptor file.")
    private @Nullable String message;

    @Mixin
    private DescriptorOptions descriptors;

    @Mixin
    private RegistryAddress registry;

    /** Whether decoded records are to be printed. */
    boolean decodes() {
        return decode || undecodable || !context.isEmpty() || keys != null || values != null || descriptors.isGiven();
    }

    RecordDecoder decoder(ClusterOptions cluster) {
        if (message != null && !descriptors.isGiven()) {
            throw new UsageError("--message needs --descriptor-file; a record with a schema names its message itself");
        }
        if ((keys != null && descriptors.covers(true, message))
                || (values != null && descriptors.covers(false, message))) {
            throw new UsageError("--key-as and --value-as cannot be combined with a message of the descriptor file");
        }
        if (context.contains(":")) {
            throw new UsageError("--context takes a name such as .eu, without colons");
        }
        return new RecordDecoder(
                        Objects.requireNonNullElse(keys, Format.AUTO),
                        Objects.requireNonNullElse(values, Format.AUTO),
                        registry.catalog(cluster),
                        MAX_DECODED_MIB,
                        DecodeLimit.OF_COMMAND)
                .inContext(context)
                .reading(
                        descriptors.message(true, message).orElse(null),
                        descriptors.message(false, message).orElse(null));
    }

    RecordFilter filter(RecordDecoder decoder, PrintStream err) {
        if (where.stream().anyMatch(String::isBlank)) {
            err.println("ottla: --where is empty, and holds for every record");
        }
        try {
            RecordFilter filter = new RecordFilter(decoder, Optional.ofNullable(key), Optional.ofNullable(text), where);
            if (undecodable) {
                filter.keepOnlyUndecodable();
            }
            return filter;
        } catch (UnfitData e) {
            throw new UsageError("--where: " + e.getMessage(), e);
        }
    }
}
