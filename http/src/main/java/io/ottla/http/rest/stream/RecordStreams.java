package io.ottla.http.rest.stream;

import akka.NotUsed;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.DataFormat;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/** Makes streams of a topic's records from what a call asks for. */
public record RecordStreams(KafkaClients kafka, ReaderPool pool) {
    /**
     * A stream that runs once.
     *
     * @param positions where it begins
     * @param records all records from there
     */
    record Opened(Positions positions, Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records) {}

    /**
     * Where partitions begin and end.
     *
     * @param readable the end for the stream's isolation level: an open transaction holds it back
     */
    private record Bounds(
            Map<TopicPartition, Long> first, Map<TopicPartition, Long> readable, Map<TopicPartition, Long> end) {}

    /** Opens a stream of a topic for a call; refuses what the call may not ask for. */
    CompletionStage<Opened> open(Call call, String topic, Optional<Integer> onlyPartition) {
        // All callers share the readers, which act as the node. So READ is checked here, and again for every batch.
        Rights rights = call.rights();
        AclResource resource = AclResource.topic(topic);
        rights.require(AclOperation.READ, resource);
        StreamStart start = StreamStart.of(call);
        boolean live = !call.query("live").orElse("true").equalsIgnoreCase("false");
        boolean follows =
                live && onlyPartition.isEmpty() && call.query("partition").isEmpty();
        Selection selection =
                new Selection(isolation(call), key(call), follows ? Optional.of(topic) : Optional.empty());
        return partitions(call, topic, onlyPartition)
                .thenCompose(partitions -> bounds(partitions, selection.isolation())
                        .thenCompose(bounds -> starts(start, bounds).thenApply(starts -> {
                            List<Cursor> cursors = partitions.stream()
                                    .map(partition -> new Cursor(
                                            partition,
                                            starts.getOrDefault(partition, 0L),
                                            live
                                                    ? Long.MAX_VALUE
                                                    : bounds.readable().getOrDefault(partition, 0L)))
                                    .toList();
                            Opened all = opened(
                                    Caller.principal(call.caller()),
                                    cursors,
                                    selection,
                                    live && starts.equals(bounds.readable()));
                            return new Opened(all.positions(), all.records().map(batch -> {
                                rights.requireStill(AclOperation.READ, resource);
                                return batch;
                            }));
                        })));
    }

    /** Answers with the records of this partition, or else of those that the query names. */
    public CompletionStage<HttpResponse> answer(Call call, SchemaFormats schemas, Optional<Integer> partition) {
        ChosenFormats format = ChosenFormats.of(call, schemas);
        return open(call, call.parameter("topic_name"), partition)
                .thenApply(opened -> StreamAnswer.of(
                        call, pool.settings().readMemory(), Optional.of(opened.positions()), format, opened.records()));
    }

    private Opened opened(String principal, List<Cursor> cursors, Selection selection, boolean isAtEnd) {
        Feed feed = new Feed(pool, principal, cursors, selection);
        Map<Integer, Long> begin = new HashMap<>();
        cursors.forEach(cursor -> begin.put(cursor.partition().partition(), cursor.next()));
        Runnable read = isAtEnd ? () -> pool.wait(feed) : () -> pool.feed(feed);
        return new Opened(Positions.of(begin), Source.fromGraph(new FeedSource(feed, read)));
    }

    private CompletionStage<List<TopicPartition>> partitions(Call call, String topic, Optional<Integer> onlyPartition) {
        List<Integer> wanted = new ArrayList<>();
        onlyPartition.ifPresent(wanted::add);
        call.query("partition")
                .ifPresent(list -> List.of(list.split(",")).forEach(number -> wanted.add(number(number))));
        return kafka.ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
                .thenApply(found -> {
                    var description = found.get(topic);
                    int count =
                            description == null ? 0 : description.partitions().size();
                    for (int partition : wanted) {
                        if (partition < 0 || partition >= count) {
                            throw HttpError.of(
                                    404, "Partition " + partition + " of topic " + topic + " cannot be found.");
                        }
                    }
                    return (wanted.isEmpty()
                                    ? IntStream.range(0, count).boxed()
                                    : wanted.stream().distinct())
                            .map(partition -> new TopicPartition(topic, partition))
                            .toList();
                });
    }

    private CompletionStage<Bounds> bounds(List<TopicPartition> partitions, IsolationLevel isolation) {
        var first = offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
        var readable = offsets(partitions, OffsetSpec.latest(), isolation);
        var end = offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        return first.thenCompose(from -> readable.thenCombine(end, (upTo, last) -> new Bounds(from, upTo, last)));
    }

    private CompletionStage<Map<TopicPartition, Long>> starts(StreamStart start, Bounds bounds) {
        if (start instanceof StreamStart.Time time) {
            return offsets(
                            List.copyOf(bounds.first().keySet()),
                            OffsetSpec.forTimestamp(time.millis()),
                            IsolationLevel.READ_UNCOMMITTED)
                    .thenApply(found -> within(bounds, found, -1));
        }
        Map<TopicPartition, Long> wanted = new HashMap<>();
        for (TopicPartition partition : bounds.first().keySet()) {
            wanted.put(partition, wanted(start, partition, bounds));
        }
        return CompletableFuture.completedFuture(within(bounds, wanted, Long.MIN_VALUE));
    }

    private static long wanted(StreamStart start, TopicPartition partition, Bounds bounds) {
        if (start instanceof StreamStart.Offset from) {
            return from.offset();
        }
        if (start instanceof StreamStart.Resumed resumed) {
            return resumed.next().getOrDefault(partition.partition(), 0L);
        }
        return start instanceof StreamStart.End ? bounds.readable().getOrDefault(partition, 0L) : 0L;
    }

    /**
     * What lies outside of a partition is moved to its nearer end.
     *
     * @param none stands for no offset at all, which is the end
     */
    private static Map<TopicPartition, Long> within(Bounds bounds, Map<TopicPartition, Long> wanted, long none) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        bounds.first().forEach((partition, first) -> {
            long end = bounds.end().getOrDefault(partition, first);
            long offset = wanted.getOrDefault(partition, none);
            starts.put(partition, offset == none ? end : Math.max(first, Math.min(offset, end)));
        });
        return starts;
    }

    private CompletionStage<Map<TopicPartition, Long>> offsets(
            List<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, which));
        return kafka.ask(admin -> admin.listOffsets(wanted, new ListOffsetsOptions(isolation))
                        .all())
                .thenApply(answer -> {
                    Map<TopicPartition, Long> offsets = new HashMap<>();
                    answer.forEach((partition, offset) -> offsets.put(partition, offset.offset()));
                    return offsets;
                });
    }

    private static IsolationLevel isolation(Call call) {
        return switch (call.query("isolation_level").orElse("read_committed").toLowerCase(Locale.ROOT)) {
            case "read_committed" -> IsolationLevel.READ_COMMITTED;
            case "read_uncommitted" -> IsolationLevel.READ_UNCOMMITTED;
            default ->
                throw HttpError.of(
                        400, "The query parameter isolation_level must be read_committed or read_uncommitted");
        };
    }

    private static Optional<byte[]> key(Call call) {
        return call.query("key").map(text -> {
            if (!call.query("key_format").orElse("").equalsIgnoreCase(DataFormat.BINARY.name())) {
                return text.getBytes(StandardCharsets.UTF_8);
            }
            try {
                byte[] key = DataFormat.BINARY.write(TextNode.valueOf(text));
                return key == null ? new byte[0] : key;
            } catch (HttpError unfit) {
                throw HttpError.of(400, "The query parameter key must be base64 where key_format is BINARY");
            }
        });
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text.trim());
        } catch (NumberFormatException e) {
            throw HttpError.of(400, "The query parameter partition must be a list of numbers");
        }
    }
}
