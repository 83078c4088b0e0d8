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
import java.util.Optional;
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

    /** Every condition is tried on every record (safety rule X1). */
    private static final int MAX_CONDITION_CHARS = 10_000;

    private final Backend backend;
    private final RecordAccess records;

    /**
     * A step of a search.
     *
     * @param text the matches as lines of a file, in place of {@code records}
     * @param undecoded records that did not match, but could not be decoded either
     * @param firstUndecoded where the first of those is
     * @param absentField names a field of a condition that no record of this step had
     * @param heldBack the offsets behind open transactions
     * @param incomparable records that did not match, and have a field that a condition cannot compare
     * @param guessed matches whose key or value has a guessed format
     * @param unreadable matches that could not be decoded
     */
    record Found(
            List<ShownRecord> records,
            @Nullable String text,
            int matches,
            @JsonUnwrapped RecordSearch.Progress progress,
            long undecoded,
            @Nullable String firstUndecoded,
            @Nullable String absentField,
            List<Integer> offline,
            List<Integer> openTransactions,
            long heldBack,
            long incomparable,
            long guessed,
            long unreadable) {}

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
                                "before",
                                "partition",
                                "key",
                                "text",
                                "where",
                                "undecodable",
                                "context",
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
                        .asking("undecodable", "context", "format", "key_format", "value_format")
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
        if (call.query("where").orElse("").length() > MAX_CONDITION_CHARS) {
            throw HttpError.of(
                    400,
                    "The conditions have more than " + MAX_CONDITION_CHARS + " characters; use 'ottla tail --where'");
        }
        RecordDecoder decoder = records.decoder(call);
        RecordFilter filter = new RecordFilter(
                decoder,
                call.query("key"),
                call.query("text"),
                call.query("where").stream().toList());
        if (RecordAccess.asksForUndecodable(call)) {
            filter.keepOnlyUndecodable();
        }
        RecordSearch search = new RecordSearch(
                from,
                Parameters.at(call, from),
                Cursor.parse(call.query("cursor").orElse("")),
                Cursor.parse(call.query("until").orElse("")),
                filter,
                Parameters.count(call, "limit", DEFAULT_LIMIT, listed ? MAX_LIMIT : MAX_DOWNLOAD_LIMIT));
        List<ClusterFacts.Partition> partitions = backend.partitions(topic, call.queryNumber("partition"));
        Optional<Long> beforeMs = call.query("before").isPresent()
                ? Optional.of(Parameters.notNegative(call, "before"))
                : Optional.empty();
        if (from.equals("timestamp")
                && beforeMs.filter(end -> end < search.at()).isPresent()) {
            throw HttpError.of(400, "The end time lies before the start time");
        }
        return backend.read(call, topic, partitions, all -> {
            LogRanges written = beforeMs.map(
                            timeMs -> backend.withRecords(call, reader -> search.before(reader, all, timeMs)))
                    .orElse(all);
            LogRanges stable = written.stable();
            RecordSearch.Step step = backend.withRecords(call, reader -> search.run(reader, stable));
            Matches matches = new Matches(download, search.cursor().offsets().isEmpty());
            step.matches().forEach(record -> matches.add(record, decoder));
            return new Found(
                    matches.previews,
                    listed ? null : matches.lines.toString(),
                    step.matches().size(),
                    step.progress(),
                    filter.undecoded(),
                    filter.firstUndecoded().orElse(null),
                    filter.absentField().orElse(null),
                    offline(topic, partitions, written),
                    stable.endingBefore(written.ends()),
                    stable.offsetsBefore(written.ends()),
                    filter.incomparable(),
                    matches.guessed,
                    matches.unreadable);
        });
    }

    /** The matches of a step, as rows of the list or as lines of a file. */
    private static final class Matches {
        private final String download;
        private final List<ShownRecord> previews = new ArrayList<>();
        private final StringBuilder lines;
        private long guessed;
        private long unreadable;

        Matches(String download, boolean first) {
            this.download = download;
            lines = new StringBuilder(download.equals("csv") && first ? Csv.HEADING : "");
        }

        void add(ConsumerRecord<byte[], byte[]> record, RecordDecoder decoder) {
            boolean listed = download.equals("no");
            ShownRecord shown = decoder.show(listed ? record : RecordAccess.whole(record));
            guessed += shown.hasGuess() ? 1 : 0;
            unreadable += shown.hasProblem() ? 1 : 0;
            if (listed) {
                previews.add(shown.preview());
                return;
            }
            decoder.outage().ifPresent(outage -> {
                throw outage;
            });
            lines.append(download.equals("csv") ? Csv.row(record, shown) : JsonLines.write(record, shown) + "\n");
        }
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
