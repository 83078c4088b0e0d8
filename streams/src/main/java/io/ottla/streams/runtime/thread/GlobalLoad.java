package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.restore.GlobalStores;
import io.ottla.streams.runtime.restore.RestoreListeners;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads the global topics up to the ends that they had at the start. A key moves when its topic gets more partitions, so the
 * partitions of a topic are merged by record time. A partition is paused while it has records here, which are those of one poll at most.
 */
final class GlobalLoad {
    /** At equal times the later partition wins, because most keys move to an added one. */
    private static final Comparator<Part> OLDEST_FIRST = Comparator.comparingLong(
                    (Part part) -> part.waiting.element().timestamp())
            .thenComparingInt(part -> part.source.partition());

    private static final class Part {
        final TopicPartition source;
        final long end;
        final Queue<ConsumerRecord<byte[], byte[]>> waiting = new ArrayDeque<>();
        long loaded;
        long reported;

        Part(TopicPartition source, long end) {
            this.source = source;
            this.end = end;
        }
    }

    private final GlobalStores stores;
    private final Consumer<byte[], byte[]> consumer;
    private final RestoreListeners listeners;

    /** The partitions that have not reached their ends, by topic. */
    private final Map<String, List<Part>> unfinished = new TreeMap<>();

    GlobalLoad(GlobalStores stores, Consumer<byte[], byte[]> consumer, RestoreListeners listeners) {
        this.stores = stores;
        this.consumer = consumer;
        this.listeners = listeners;
    }

    /** Adds a partition in which the consumer stands at the store's position. */
    void add(TopicPartition source, long end) {
        String store = stores.storeOf(source);
        long from = stores.position(source);
        listeners.tellRestore(store, to -> to.onRestoreStart(source, store, from, end));
        Part part = new Part(source, end);
        if (!finishes(part)) {
            unfinished
                    .computeIfAbsent(source.topic(), topic -> new ArrayList<>())
                    .add(part);
            consumer.resume(Set.of(source));
        }
    }

    boolean isDone() {
        return unfinished.isEmpty();
    }

    /** Loads as many of these and the waiting records as can be put in order. */
    void take(ConsumerRecords<byte[], byte[]> fetched) {
        for (List<Part> parts : unfinished.values()) {
            parts.forEach(part -> buffer(part, fetched.records(part.source)));
            do {
                parts.stream().filter(part -> part.waiting.isEmpty()).forEach(this::followConsumer);
                parts.removeIf(this::finishes);
            } while (merge(parts));
            consumer.resume(parts.stream()
                    .filter(part -> part.waiting.isEmpty())
                    .map(part -> part.source)
                    .toList());
        }
        unfinished.values().removeIf(List::isEmpty);
    }

    /** Records behind the end are fetched again after the load. Before that, an older record could overwrite them. */
    private void buffer(Part part, List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (record.offset() >= part.end) {
                consumer.seek(part.source, record.offset());
                break;
            }
            part.waiting.add(record);
        }
        if (!records.isEmpty()) {
            consumer.pause(Set.of(part.source));
        }
    }

    /** The consumer also passes transaction markers and aborted records. */
    private void followConsumer(Part part) {
        long next;
        try {
            next = consumer.position(part.source, Duration.ZERO);
        } catch (TimeoutException unknownYet) {
            return;
        }
        stores.passTo(part.source, next);
    }

    private boolean finishes(Part part) {
        if (stores.position(part.source) < part.end) {
            return false;
        }
        consumer.pause(Set.of(part.source));
        String store = stores.storeOf(part.source);
        listeners.tellRestore(store, to -> to.onRestoreEnd(part.source, store, part.loaded));
        return true;
    }

    /** Loads records until a partition has none left, because its next one may be the oldest. Returns whether it loaded any. */
    private boolean merge(List<Part> parts) {
        if (parts.isEmpty() || parts.stream().anyMatch(part -> part.waiting.isEmpty())) {
            return false;
        }
        Queue<Part> byTime = new PriorityQueue<>(OLDEST_FIRST);
        byTime.addAll(parts);
        List<ConsumerRecord<byte[], byte[]>> merged = new ArrayList<>();
        while (byTime.size() == parts.size()) {
            Part oldest = byTime.remove();
            merged.add(oldest.waiting.remove());
            oldest.loaded++;
            if (!oldest.waiting.isEmpty()) {
                byTime.add(oldest);
            }
        }
        stores.load(stores.storeOf(parts.get(0).source), merged);
        parts.forEach(this::report);
        return true;
    }

    private void report(Part part) {
        long count = part.loaded - part.reported;
        if (count > 0) {
            part.reported = part.loaded;
            String store = stores.storeOf(part.source);
            long last = stores.position(part.source) - 1;
            listeners.tellRestore(store, to -> to.onBatchRestored(part.source, store, last, count));
        }
    }
}
