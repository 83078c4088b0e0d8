package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.admin.Times;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.exchange.Csv;
import io.ottla.records.exchange.JsonLines;
import io.ottla.records.search.RecordFilter;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla tail TOPIC}: prints records, by default the last ten. Leaves no trace in the cluster: it joins no group. */
@Command(name = "tail", description = "Print a topic's records: the last 10, or starting at --from; -f waits for more.")
public final class TailCommand implements Callable<Integer> {
    private static final int LAST_RECORDS = 10;
    private static final int LAST_RECORDS_MAX = 1_000_000;
    static final int API_TIMEOUT_MS = 15_000;
    private static final int NEW_PARTITIONS_MS = 3_000;

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(
            names = {"-f", "--follow"},
            description = "Wait for more records at the end.")
    private boolean follow;

    @Option(
            names = "--from",
            paramLabel = "WHERE",
            description = "beginning, end, an OFFSET, or a TIME such as 2026-11-22T10:00:00Z, 15m (ago), @epoch-ms.")
    private @Nullable String from;

    @Option(
            names = "--until",
            paramLabel = "WHERE",
            description = "End before this OFFSET, or before each partition's first record at or after this TIME.")
    private @Nullable String until;

    @Option(names = "--partition", paramLabel = "n", description = "Only this partition.")
    private @Nullable Integer partition;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "n",
            description = "Stop after n records. Without --from, begin with the last n.")
    private @Nullable Integer max;

    @Option(
            names = "--format",
            paramLabel = "PATTERN",
            description = "%%t topic, %%p partition, %%o offset, %%k key, %%s value, %%T time in ms, %%D as date,"
                    + " %%h headers, \\n \\t.")
    private @Nullable String format;

    @Option(names = "--keys", description = "Print keys before values.")
    private boolean keys;

    @Option(names = "--headers", description = "Print headers before values.")
    private boolean headers;

    @Option(names = "--timestamps", description = "Print timestamps before values.")
    private boolean timestamps;

    @Option(names = "--json", description = "Print each record with its metadata as one line of JSON.")
    private boolean json;

    @Option(names = "--csv", description = "Print the decoded records as CSV, with a heading.")
    private boolean csv;

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            description = "read_committed leaves out aborted and open transactions (default: that of the client config;"
                    + " else read_committed with decoding or a filter, and read_uncommitted without).")
    private @Nullable IsolationLevel isolation;

    @Mixin
    private DecodingOptions decoding;

    public TailCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        TailStart start = start();
        TailStart end = end();
        if (end.isBefore(start)) {
            throw new UsageError("--until " + until + " lies before --from " + from);
        }
        RecordDecoder decoder = decoding.decoder(cluster);
        RecordFilter filter = decoding.filter(decoder, console.err());
        RecordPrinter printer = new RecordPrinter(
                console.out(), max == null ? Long.MAX_VALUE : max, style(new Decodings(decoder, console.err())));
        boolean searches = !filter.isEmpty() || csv || decoding.decodes();
        cluster.requireBroker();
        Map<String, Object> settings = consumerSettings(searches);
        try (Consumer<byte[], byte[]> consumer = new TailConsumer(settings, console.err())) {
            boolean committedOnly = String.valueOf(settings.get(ConsumerConfig.ISOLATION_LEVEL_CONFIG))
                    .strip()
                    .equalsIgnoreCase("read_committed");
            TailReader reader = TailReader.of(cluster, consumer, topic, partition, committedOnly, console.err());
            reader.endAt(end);
            reader.remarks(start).forEach(remark -> console.err().println("ottla: " + remark));
            console.out().print(csv ? Csv.HEADING : "");
            if (!searches) {
                reader.read(start, follow, printer);
            } else {
                reader.search(start, follow, printer, new TailSearch(console, filter));
            }
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure("a record names a schema, but " + outage.getMessage(), outage);
        }
        return 0;
    }

    private TailStart start() {
        if (max != null && (max < 1 || (from == null && max > LAST_RECORDS_MAX))) {
            throw new UsageError("--max takes 1 to " + LAST_RECORDS_MAX + ", not " + max);
        }
        if (from == null) {
            return new TailStart.LastRecords(max == null ? LAST_RECORDS : max);
        }
        return TailStart.parse("--from", from, new Times(Clock.systemUTC(), console.err()::println));
    }

    private TailStart end() {
        if (until != null && follow) {
            throw new UsageError("--until cannot be combined with --follow");
        }
        return TailStart.parse(
                "--until", until == null ? "end" : until, new Times(Clock.systemUTC(), console.err()::println));
    }

    private Function<ConsumerRecord<byte[], byte[]>, byte[]> style(Decodings decodings) {
        boolean decodes = decoding.decodes();
        if (csv && (json || format != null)) {
            throw new UsageError("--csv cannot be combined with --json or --format");
        }
        if (csv) {
            return record -> Csv.row(record, decodings.show(record)).getBytes(UTF_8);
        }
        if (json) {
            return record -> (JsonLines.write(record, decodes ? decodings.show(record) : null) + System.lineSeparator())
                    .getBytes(UTF_8);
        }
        RecordFormat pattern =
                RecordFormat.parse(format == null ? RecordFormat.pattern(timestamps, headers, keys) : format);
        return record -> pattern.format(decodes ? decodings.asText(record) : record);
    }

    private Map<String, Object> consumerSettings(boolean searches) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, searches ? "read_committed" : "read_uncommitted");
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS);
        settings.put(ConsumerConfig.METADATA_MAX_AGE_CONFIG, NEW_PARTITIONS_MS);
        Map<String, Object> all = TailConsumer.withoutTraces(cluster.clientSettings(settings));
        if (isolation != null) {
            all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        }
        return all;
    }
}
