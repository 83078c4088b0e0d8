package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.records.Format;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.exchange.JsonLines;
import io.ottla.records.search.RecordFilter;
import io.ottla.records.search.TopicSearch;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.options.Seconds;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla get TOPIC KEY}: reads backwards until it has the newest committed record of a key. */
@Command(name = "get", description = "Print the newest value of a key.")
public final class GetCommand implements Callable<Integer> {
    private static final int NO_VALUE = 3;

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private RegistryAddress registry;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Parameters(index = "1", paramLabel = "KEY", description = "The key, as tail --decode --keys prints it.")
    private String key;

    @Option(names = "--partition", paramLabel = "n", description = "Search only this partition.")
    private @Nullable Integer partition;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description = "Give up after this time (default: ${DEFAULT-VALUE})." + Seconds.HELP)
    private long timeoutSeconds = 60;

    @Option(names = "--decode", description = "Print the value as the console shows it, with the registry's schemas.")
    private boolean decode;

    @Option(names = "--json", description = "Print the record with its metadata as one line of JSON.")
    private boolean json;

    public GetCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        RecordDecoder decoder = new RecordDecoder(
                Format.AUTO,
                Format.AUTO,
                registry.catalog(cluster),
                DecodingOptions.MAX_DECODED_MIB,
                DecodeLimit.OF_COMMAND);
        cluster.requireBroker();
        Map<String, Object> settings = TailConsumer.withoutTraces(cluster.clientSettings(
                Map.of(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TailCommand.API_TIMEOUT_MS)));
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        try (Consumer<byte[], byte[]> consumer = new TailConsumer(settings, console.err())) {
            TailReader reader = TailReader.of(cluster, consumer, topic, partition, true, console.err());
            return newest(reader, new RecordFilter(decoder, Optional.of(key), Optional.empty(), List.of()))
                    .map(record -> print(record, new Decodings(decoder, console.err())))
                    .orElseGet(() -> noValue("topic '" + topic + "' has no committed record with this key"));
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure("a record names a schema, but " + outage.getMessage(), outage);
        }
    }

    private Optional<ConsumerRecord<byte[], byte[]>> newest(TailReader reader, RecordFilter filter) {
        Optional<String> heldBack = reader.heldBack();
        TopicSearch search = reader.backwards(filter);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        Optional<ConsumerRecord<byte[], byte[]>> found =
                search.next(1, () -> System.nanoTime() - deadline > 0).stream().findFirst();
        if (found.isEmpty() && search.remaining() > 0) {
            throw new CommandFailure(
                    "the search has not finished after " + timeoutSeconds + " s, and " + search.remaining()
                            + " offsets are left; " + heldBack.orElse("raise --timeout, or name the --partition"));
        }
        if (filter.undecoded() > 0) {
            String doubt = "the key of " + Words.count(filter.undecoded(), "record")
                    + " could not be decoded, and may be this one; one is at "
                    + filter.firstUndecoded().orElseThrow();
            if (found.isEmpty()) {
                throw new CommandFailure(doubt);
            }
            console.err().println("ottla: " + doubt);
        }
        return found;
    }

    private int print(ConsumerRecord<byte[], byte[]> record, Decodings decodings) {
        if (record.value() == null) {
            return noValue("the key was deleted at partition " + record.partition() + ", offset " + record.offset());
        }
        byte[] line = json
                ? (JsonLines.write(record, decode ? decodings.show(record) : null) + System.lineSeparator())
                        .getBytes(UTF_8)
                : RecordFormat.parse(RecordFormat.pattern(false, false, false))
                        .format(decode ? decodings.asText(record) : record);
        new RecordPrinter(console.out(), 1, same -> line).print(List.of(record));
        return 0;
    }

    private int noValue(String why) {
        console.err().println("ottla: " + why);
        return NO_VALUE;
    }
}
