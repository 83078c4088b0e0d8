package io.ottla.streamsnode.host;

import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streams.store.StoreReader;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.internals.SessionWindow;

/** Follows all partitions of a changelog from their ends, and keeps the changes that match a query. */
final class ChangeFeed {
    private final String topic;
    private final StoreQuery query;
    private final StoreReader reader;
    private final RowCodec codec;
    private final Optional<Bytes> from;
    private final Optional<Bytes> to;

    ChangeFeed(HostedInstance.Store store, StoreQuery query) {
        this.query = query;
        topic = store.topics().get(0);
        try {
            reader = new StoreReader(store.copies().get(0).store());
        } catch (InvalidStateStoreException closed) {
            throw HttpError.of(503, "The store is moving; retry");
        }
        codec = new RowCodec(reader.serdes(), query.base64(), store.threadSafeSerdes());
        from = query.from().map(codec::key);
        to = query.to().map(codec::key);
    }

    /** The next lines, or one empty line. The first call fixes the start offsets. */
    String poll(Consumer<byte[], byte[]> consumer, Duration wait) {
        if (consumer.assignment().isEmpty()) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList());
            if (consumer.assignment().isEmpty()) {
                throw new StreamsException("The changelog " + topic + " does not exist");
            }
            consumer.endOffsets(consumer.assignment())
                    .forEach((partition, end) -> consumer.seek(partition, end.longValue()));
            return "\n";
        }
        List<String> lines = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(wait)) {
            Optional.ofNullable(record.key())
                    .map(key -> reader.change(key, record.value(), record.timestamp()))
                    .filter(this::matches)
                    .ifPresent(row -> lines.add(codec.json(row, record.partition())
                            .put("offset", record.offset())
                            .toString()));
        }
        return String.join("\n", lines) + "\n";
    }

    private boolean matches(StoreReader.Row row) {
        Window window = row.window();
        return from.orElse(row.key()).compareTo(row.key()) <= 0
                && to.orElse(row.key()).compareTo(row.key()) >= 0
                && (window == null || inTime(window));
    }

    private boolean inTime(Window window) {
        return window.start() <= query.untilMs()
                && (window instanceof SessionWindow ? window.end() : window.start()) >= query.sinceMs();
    }
}
