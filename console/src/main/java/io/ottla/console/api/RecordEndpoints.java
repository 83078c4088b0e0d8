package io.ottla.console.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ottla.console.records.Cursor;
import io.ottla.console.records.LogRanges;
import io.ottla.console.records.RecordSearch;
import io.ottla.console.records.Timeline;
import io.ottla.parts.ClusterFacts;
import io.ottla.records.RecordDecoder;
import io.ottla.records.ShownRecord;
import io.ottla.records.exchange.Csv;
import io.ottla.records.exchange.JsonLines;
import io.ottla.records.search.RecordFilter;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Searches a topic, shows one record, and counts records over time. */
final class RecordEndpoints {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 500;
    private static final int MAX_DOWNLOAD_LIMIT = 10_000;
    private static final int MAX_MINUTES = 366 * 24 * 60;

    private final Backend backend;
    private final RecordAccess records;

    /**
     * A step of a search.
     *
     * @param text the matches as lines of a file, in place of {@code records}
     * @param dropped always 0; earlier versions counted matches beyond the limit here, which are now {@code skipped}
     * @param undecoded records that did not match, but could not be decoded either
     * @param absentField names a field of a condition that no record of this step had
     */
    record Found(
            List<ShownRecord> records,
            @Nullable String text,
            int matches,
            @JsonUnwrapped RecordSearch.Progress progress,
            long dropped,
            long undecoded,
            @Nullable String absentField,
            List<Integer> offline,
            List<Integer> openTransactions) {}

    RecordEndpoints(Backend backend) {
        this.backend = backend;
        records = new RecordAccess(backend);
    }

    List<Endpoint> all() {
        Right read = Parameters.onTopic(AclOperation.READ);
        List<Endpoint> all = new ArrayList<>(List.of(
                backend.getRecords(
                                "/topics/{topic}/records",
                                "Search and decode records",
                                call -> RecordAccess.refusing(() -> search(call)))
                        .asking(
                                "from",
                                "at",
                                "cursor",
                                "until",
                                "partition",
                                "key",
                                "text",
                                "where",
                                "format",
                                "key_format",
                                "value_format",
                                "limit",
                                "download")
                        .answering("ConsoleRecords")
                        .needs(read),
                backend.getRecords(
                                "/topics/{topic}/partitions/{partition}/records/{offset}",
                                "Decode one record",
                                this::one)
                        .asking("format", "key_format", "value_format")
                        .answering("ConsoleRecord")
                        .needs(read),
                backend.get("/topics/{topic}/timeline", "Count records over time", this::timeline)
                        .asking("minutes", "partition")
                        .answering("ConsolePoints")
                        .needs(Parameters.onTopic(AclOperation.DESCRIBE))));
        all.addAll(new ProduceEndpoints(backend, records).all());
        return all;
    }

    private Found search(Call call) {
        String topic = Parameters.topic(call);
        String from = Parameters.choice(call, "from", "newest", "end", "older", "beginning", "offset", "timestamp");
        String download = Parameters.choice(call, "download", "no", "jsonl", "csv");
        boolean listed = download.equals("no");
        RecordDecoder decoder = records.decoder(call);
        RecordFilter filter = new RecordFilter(
                decoder,
                call.query("key"),
                call.query("text"),
                call.query("where").stream().toList());
        RecordSearch search = new RecordSearch(
                from,
                Parameters.at(call, from),
                Cursor.parse(call.query("cursor").orElse("")),
                Cursor.parse(call.query("until").orElse("")),
                filter,
                Parameters.count(call, "limit", DEFAULT_LIMIT, listed ? MAX_LIMIT : MAX_DOWNLOAD_LIMIT));
        List<ClusterFacts.Partition> partitions = backend.partitions(topic, call.queryNumber("partition"));
        return backend.read(call, topic, partitions, written -> {
            LogRanges stable = written.stable();
            RecordSearch.Step step = backend.withRecords(call, reader -> search.run(reader, stable));
            return new Found(
                    listed
                            ? step.matches().stream()
                                    .map(record -> decoder.show(record).preview())
                                    .toList()
                            : List.of(),
                    listed
                            ? null
                            : lines(
                                    step.matches(),
                                    decoder,
                                    download.equals("csv"),
                                    search.cursor().offsets().isEmpty()),
                    step.matches().size(),
                    step.progress(),
                    0,
                    filter.undecoded(),
                    filter.absentField().orElse(null),
                    offline(topic, partitions, written),
                    stable.endingBefore(written.ends()));
        });
    }

    private static String lines(
            List<ConsumerRecord<byte[], byte[]>> matches, RecordDecoder decoder, boolean csv, boolean first) {
        StringBuilder text = new StringBuilder(csv && first ? Csv.HEADING : "");
        matches.stream()
                .map(RecordAccess::whole)
                .forEach(record -> text.append(
                        csv
                                ? Csv.row(record, decoder.show(record))
                                : JsonLines.write(record, decoder.show(record)) + "\n"));
        decoder.outage().ifPresent(outage -> {
            throw outage;
        });
        return text.toString();
    }

    private static List<Integer> offline(String topic, List<ClusterFacts.Partition> partitions, LogRanges ranges) {
        return partitions.stream()
                .map(ClusterFacts.Partition::id)
                .filter(id -> !ranges.ends().containsKey(new TopicPartition(topic, id)))
                .toList();
    }

    private ShownRecord one(Call call) {
        if (!call.parameter("offset").matches("\\d{1,18}")) {
            throw HttpError.of(400, "The offset must be a number, and not negative");
        }
        RecordDecoder decoder = records.decoder(call);
        long offset = Long.parseLong(call.parameter("offset"));
        return decoder.show(records.recordAt(call, Parameters.topic(call), call.number("partition"), offset))
                .detail();
    }

    private Map<String, Object> timeline(Call call) {
        String topic = Parameters.topic(call);
        long spanMs = TimeUnit.MINUTES.toMillis(Parameters.count(call, "minutes", 60, MAX_MINUTES));
        List<ClusterFacts.Partition> partitions = backend.partitions(topic, call.queryNumber("partition"));
        return backend.read(
                call,
                topic,
                partitions,
                ranges -> Map.<String, Object>of(
                        "points",
                        Timeline.count(ranges, System.currentTimeMillis(), spanMs, Backend.TIMEOUT),
                        "offline",
                        offline(topic, partitions, ranges)));
    }
}
