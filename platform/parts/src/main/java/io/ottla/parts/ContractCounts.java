package io.ottla.parts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node has found wrong with the records of topics that have a data contract, since it started. Thread-safe. */
public final class ContractCounts implements AutoCloseable {
    /** The cause of batches about which the node could not tell. These are counted as batches. */
    public static final String UNDECIDED = "undecided";

    private static final Logger log = LoggerFactory.getLogger(ContractCounts.class);
    private static final long LOG_EVERY_MS = 60_000;
    private static final int MAX_COUNTS = 2_000;
    private static final int MAX_CLIENTS = 5;
    private static final int MAX_CLIENT_CHARS = 100;

    private final Map<Key, Count> counts = new HashMap<>();

    /** When each topic of the counts was last in the log. */
    private final Map<String, Long> loggedAtMs = new HashMap<>();

    private final UnaryOperator<String> idOf;

    private record Key(String topic, String topicId, String cause, boolean refused) {}

    /**
     * The records of one topic and cause.
     *
     * @param topic empty for all topics that found the table full
     * @param refused false if the records were stored, because the contract only counts
     * @param clients the last client ids, the newest first
     * @param reason the message of the last record
     */
    public record Count(
            String topic,
            String cause,
            boolean refused,
            long records,
            long lastMs,
            List<String> clients,
            String reason) {
        /** The sum of two counts of the same kind. */
        public Count plus(Count other) {
            Count newer = other.lastMs >= lastMs ? other : this;
            Count older = other.lastMs >= lastMs ? this : other;
            List<String> both = Stream.concat(newer.clients.stream(), older.clients.stream())
                    .distinct()
                    .limit(MAX_CLIENTS)
                    .toList();
            return new Count(topic, cause, refused, records + other.records, newer.lastMs, both, newer.reason);
        }
    }

    private ContractCounts(UnaryOperator<String> idOf) {
        this.idOf = idOf;
    }

    /** The node's instance. */
    public static ContractCounts of(PartContext node) {
        return node.shared(
                ContractCounts.class,
                () -> new ContractCounts(topic -> node.facts().topicId(topic)));
    }

    /** Counts records that a client has sent just now. Most clients show no reason, so a topic's first one in each minute is logged. */
    public synchronized void add(
            String topic, String cause, boolean refused, long records, String client, String reason) {
        Key own = new Key(topic, idOf.apply(topic), cause, refused);
        Key key = counts.size() < MAX_COUNTS || counts.containsKey(own) ? own : new Key("", "", cause, refused);
        List<String> clients = List.of(client.substring(0, Math.min(client.length(), MAX_CLIENT_CHARS)));
        counts.merge(
                key,
                new Count(key.topic(), cause, refused, records, System.currentTimeMillis(), clients, reason),
                Count::plus);
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (nowMs - loggedAtMs.getOrDefault(key.topic(), nowMs - LOG_EVERY_MS) >= LOG_EVERY_MS) {
            loggedAtMs.put(key.topic(), nowMs);
            log.warn(
                    "the contract of topic {} has {} records of client '{}' ({}): {}",
                    topic,
                    refused ? "refused" : "counted",
                    oneLine(clients.get(0)),
                    cause,
                    oneLine(reason));
        }
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }

    /** Forgets the topics that are gone, or were created anew. */
    public synchronized void forgetDeletedTopics() {
        counts.keySet().removeIf(key -> !key.topicId().equals(idOf.apply(key.topic())));
        loggedAtMs.keySet().retainAll(counts.keySet().stream().map(Key::topic).collect(Collectors.toSet()));
    }

    /** All counts, in no order. */
    public synchronized List<Count> all() {
        forgetDeletedTopics();
        return new ArrayList<>(counts.values());
    }

    @Override
    public synchronized void close() {
        counts.clear();
    }
}
