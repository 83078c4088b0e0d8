package io.ottla.protocol.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/** The traffic of the node's topics. The counters of deleted topics are dropped, which bounds their number. Thread-safe. */
public final class TrafficMetrics {
    private final TopicTraffic total = new TopicTraffic();
    private final ConcurrentMap<String, TopicTraffic> byTopic = new ConcurrentHashMap<>();
    private final LongAdder replicationBytesOut = new LongAdder();
    private final RackTraffic racks = new RackTraffic();
    private final ErrorCounts produceErrors = new ErrorCounts();
    private volatile Predicate<String> topicExists = topic -> true;
    private volatile int sizeAfterPruning;

    /** Sets how existing topics are told from deleted ones. */
    public void retainTopics(Predicate<String> exists) {
        topicExists = exists;
    }

    /** Counts records accepted for a topic. */
    public void produced(String topic, long messages, long bytes) {
        total.produced(messages, bytes);
        of(topic).produced(messages, bytes);
    }

    /** Counts a write to a topic that was refused. */
    public void produceRefused(String topic, Errors error, long bytes) {
        total.produceRefused(error, bytes);
        of(topic).produceRefused(error, bytes);
    }

    /** The error codes of Produce responses. The handler counts them, because walking a finished response would allocate. */
    public ErrorCounts produceErrors() {
        return produceErrors;
    }

    /** Counts a consumer's read of a topic, also one that found no records. */
    public void fetched(String topic, long bytes) {
        total.fetched(bytes);
        of(topic).fetched(bytes);
    }

    /** Counts a read of a topic that was refused. */
    public void fetchRefused(String topic, Errors error) {
        total.fetchRefused(error);
        of(topic).fetchRefused(error);
    }

    /** Counts bytes of records sent to a follower. */
    public void replicated(long bytes) {
        replicationBytesOut.add(bytes);
    }

    /** Bytes of records sent to followers. */
    public long replicationBytesOut() {
        return replicationBytesOut.sum();
    }

    /** What of all this has left the node's rack. */
    public RackTraffic racks() {
        return racks;
    }

    /** All topics together, deleted ones included. */
    public TopicTraffic total() {
        return total;
    }

    /** Each existing topic that had traffic. */
    public Map<String, TopicTraffic> byTopic() {
        prune();
        return Map.copyOf(byTopic);
    }

    /** How many topics have counters. Deleted ones count until {@link #byTopic} is called. */
    public int topicCount() {
        return byTopic.size();
    }

    private void prune() {
        byTopic.keySet().removeIf(topicExists.negate());
        sizeAfterPruning = byTopic.size();
    }

    private TopicTraffic of(String topic) {
        TopicTraffic found = byTopic.get(topic);
        if (found != null) {
            return found;
        }
        // Bounds the map on a node that is never scraped.
        if (byTopic.size() > 2 * sizeAfterPruning) {
            prune();
        }
        return byTopic.computeIfAbsent(topic, _ -> new TopicTraffic());
    }
}
