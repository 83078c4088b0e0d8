package io.ottla.server.cli.records;

import io.ottla.actors.metadata.Feature;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.level.Capability;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.LineSource;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import io.ottla.text.TextFiles;
import io.ottla.text.TextStreams;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla produce TOPIC}: every line of standard input, or of a file, becomes a record. */
@Command(name = "produce", description = "Send each line as a record. The broker may auto-create the topic.")
public final class ProduceCommand implements Callable<Integer> {
    private static final int LINE_BYTES_MAX = 64 * 1024 * 1024;
    private static final int MAX_BLOCK_MS = 15_000;

    private final Console console;
    private boolean warnedOfEncoding;
    private int partitions;

    @Mixin
    private ClusterOptions cluster;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(
            names = "--key-separator",
            paramLabel = "TEXT",
            description = "Split each line into key and value at this text; \\t is a tab (default: no keys).")
    private @Nullable String keySeparator;

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "Send a key or value that equals this text as null. A null value is a tombstone.")
    private @Nullable String nullMarker;

    @Option(names = "--header", paramLabel = "k=v", description = "A header of every record. May be repeated.")
    private List<String> headers = List.of();

    @Option(names = "--file", paramLabel = "FILE", description = "Read this file instead of standard input.")
    private @Nullable Path file;

    @Option(names = "--binary", description = "Do not look for a byte order mark or check the encoding.")
    private boolean binary;

    @Option(names = "--partition", paramLabel = "n", description = "Send everything to this partition.")
    private @Nullable Integer partition;

    @Option(
            names = "--acks",
            paramLabel = "0|1|all",
            description =
                    "Required acknowledgements: none, the leader, or all in-sync replicas (default: that of the client config, else all).")
    private @Nullable String acks;

    @Option(
            names = "--compression",
            paramLabel = "CODEC",
            description = "none, gzip, snappy, lz4 or zstd (default: that of the client config, else none).")
    private @Nullable Codec compression;

    @Option(
            names = {"-q", "--quiet"},
            description = "No progress and no summary.")
    private boolean quiet;

    @Mixin
    private EncodingOptions encoding;

    @Mixin
    private ReplayOptions replay;

    @Mixin
    private ScheduleOptions schedule;

    /** The codecs of Kafka. */
    enum Codec {
        NONE,
        GZIP,
        SNAPPY,
        LZ4,
        ZSTD
    }

    public ProduceCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        requireAcks();
        schedule.check();
        if (replay.isOn() && (keySeparator != null || nullMarker != null)) {
            throw new UsageError(
                    "--json cannot be combined with --key-separator or --null; its lines have keys and nulls");
        }
        if (!replay.isOn() && keySeparator == null && encoding.encodesKeys()) {
            throw new UsageError("lines have keys only with --key-separator or --json");
        }
        RecordParser parser =
                new RecordParser(topic, partition, keySeparator, nullMarker, KeyValues.parseAll("--header", headers));
        cluster.requireBroker();
        if (schedule.isOn()) {
            requireScheduling();
        }
        RecordLines records = new RecordLines(parser, replay, encoding, cluster, topic, console.err());
        Map<String, Object> settings = producerSettings();
        boolean acknowledged = !"0"
                .equals(String.valueOf(settings.get(ProducerConfig.ACKS_CONFIG)).strip());
        ProduceProgress progress = new ProduceProgress(console, topic, quiet, acknowledged);
        boolean compressed = !"none".equals(settings.get(ProducerConfig.COMPRESSION_TYPE_CONFIG));
        try (records;
                InputStream in = input();
                KafkaProducer<byte @Nullable [], byte @Nullable []> producer =
                        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            if (!replay.sendsBack()) {
                partitions(producer);
            }
            LineSource lines = new LineSource(binary ? in : TextStreams.withoutMark(in), LINE_BYTES_MAX);
            BatchGuard guard =
                    new BatchGuard(producer, progress, compressed, () -> Topics.maxMessageBytes(cluster, topic));
            sendAll(lines, parser, records, guard, progress, () -> partitions(producer));
        }
        progress.end(schedule.summary());
        if (replay.sendsBack()) {
            endSendingBack(records);
        }
        return 0;
    }

    /** Any other cluster would store the records, and never deliver them. */
    private void requireScheduling() {
        try (Admin admin = cluster.admin()) {
            var level = Await.result(admin.describeFeatures().featureMetadata())
                    .finalizedFeatures()
                    .get(Feature.OTTLA_VERSION.key());
            if (level == null || !Capability.SCHEDULED_RECORDS.isAllowedAt(level.maxVersionLevel())) {
                throw new CommandFailure(ScheduledTopic.NEEDS_LEVEL);
            }
        }
    }

    private void endSendingBack(RecordLines records) {
        if (records.ofOtherTopics() > 0) {
            console.err()
                    .println("ottla: left out " + Words.count(records.ofOtherTopics(), "dead letter")
                            + " from other topics");
        }
        boolean sentNone = partitions == 0;
        if (records.withoutOrigin() > 0) {
            String remark = "left out " + Words.count(records.withoutOrigin(), "record")
                    + " whose headers name no origin, or several";
            if (sentNone) {
                throw new CommandFailure(remark);
            }
            console.err().println("ottla: " + remark);
        }
        if (sentNone) {
            try (Admin admin = cluster.admin()) {
                Topics.describe(cluster, admin, List.of(topic));
            }
        }
    }

    private void sendAll(
            LineSource lines,
            RecordParser parser,
            RecordLines records,
            BatchGuard guard,
            ProduceProgress progress,
            IntSupplier partitions) {
        try {
            for (Optional<byte[]> line = lines.next();
                    line.isPresent() && progress.failure().isEmpty();
                    line = lines.next()) {
                send(line.get(), lines.number(), records, guard, partitions);
                if (records.sendsBytes() && !binary && !quiet && !parser.skips(line.get())) {
                    warn(line.get(), lines.number(), parser);
                }
                progress.report();
            }
        } catch (CommandFailure | IOException e) {
            guard.flush();
            throw progress.stoppedBy(e);
        }
        guard.flush();
        progress.failure().ifPresent(failure -> {
            throw progress.stoppedBy(failure);
        });
    }

    private void send(byte[] line, long number, RecordLines records, BatchGuard guard, IntSupplier partitions) {
        try {
            records.parse(line, number, partitions).ifPresent(record -> guard.send(schedule.apply(record), number));
        } catch (CommandFailure e) {
            throw new CommandFailure("line " + number + ": " + e.getMessage(), e);
        }
    }

    private void warn(byte[] line, long number, RecordParser parser) {
        if (number == 1 && parser.hasCarriageReturn(line)) {
            console.err()
                    .println(
                            "ottla: line 1 contains a carriage return, which does not end a record; convert the line ends to LF, or pass --binary");
        }
        if (!warnedOfEncoding && !TextFiles.isUtf8(line)) {
            warnedOfEncoding = true;
            console.err()
                    .println(
                            "ottla: line " + number + " of " + (file == null ? "standard input" : file.toString())
                                    + " is not UTF-8 and is sent unchanged; convert Latin-1 text to UTF-8 first, or pass --binary");
        }
    }

    /** The first call asks for the topic, which is also what makes the broker create it. */
    private int partitions(KafkaProducer<?, ?> producer) {
        if (partitions > 0) {
            return partitions;
        }
        try {
            partitions = producer.partitionsFor(topic).size();
            if (partition != null && (partition < 0 || partition >= partitions)) {
                throw new CommandFailure(
                        "topic '" + topic + "' has partitions 0 to " + (partitions - 1) + ", but no " + partition);
            }
            return partitions;
        } catch (TimeoutException e) {
            throw new CommandFailure(
                    "topic '" + topic + "' does not exist and the broker did not create it; create it with: "
                            + cluster.command("topic", "create", topic),
                    e);
        }
    }

    private void requireAcks() {
        if (acks != null && !List.of("0", "1", "-1", "all").contains(acks)) {
            throw new UsageError("--acks takes 0, 1 or all, not '" + acks + "'");
        }
    }

    private InputStream input() throws IOException {
        return file == null ? console.in() : new BufferedInputStream(TextFiles.open(file));
    }

    private Map<String, Object> producerSettings() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none");
        settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LINE_BYTES_MAX);
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, 2L * LINE_BYTES_MAX);
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, BatchGuard.BATCH_BYTES);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, MAX_BLOCK_MS);
        Map<String, Object> all = cluster.clientSettings(settings);
        // The file may be an application's, whose transactions are not this command's.
        all.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        if (compression != null) {
            all.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, compression.name().toLowerCase(Locale.ROOT));
        }
        if (acks != null) {
            all.put(ProducerConfig.ACKS_CONFIG, acks);
        }
        // Asking for fewer acknowledgements than all rules idempotence out.
        if (String.valueOf(all.get(ProducerConfig.ACKS_CONFIG)).strip().matches("[01]")) {
            all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        }
        all.putIfAbsent(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        return all;
    }
}
