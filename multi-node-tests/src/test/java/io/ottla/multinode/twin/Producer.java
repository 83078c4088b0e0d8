package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** What a producer with an id remembers. Its id differs between the brokers; all else is the same for both. */
final class Producer {
    /** A broker recognises so many of a producer's last batches. */
    private static final int REMEMBERED = 5;

    /** A batch that was stored. */
    record Sent(Batch batch, int sequence) {}

    final Writer writer;

    @Nullable
    String transactionalId;

    /** Whether the brokers have restarted since it first used that id. */
    boolean outlastedBrokers;

    /** Whether a transaction may be open. */
    boolean inTransaction;

    private short epoch;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private final Map<TopicPartition, List<Sent>> sent = new HashMap<>();

    Producer(Writer writer, String prefix) {
        this.writer = writer;
        this.transactionalId = writer.isTransactional() ? prefix + writer : null;
    }

    short epoch() {
        return epoch;
    }

    /** Goes on under a transactional id that the brokers do not know. */
    void takeNewId() {
        transactionalId += "+";
        outlastedBrokers = false;
        sequences.clear();
        sent.clear();
    }

    /** Sequence numbers start at 0 in a new epoch. */
    void enter(short next) {
        if (next != epoch) {
            epoch = next;
            sequences.clear();
            sent.clear();
        }
    }

    int nextSequence(TopicPartition partition) {
        return sequences.getOrDefault(partition, 0);
    }

    void stored(TopicPartition partition, Sent batch) {
        sequences.put(partition, batch.sequence() + batch.batch().records());
        List<Sent> last = sent.computeIfAbsent(partition, unused -> new ArrayList<>());
        last.add(0, batch);
        keep(last, REMEMBERED);
    }

    /** One of the last batches that the brokers must recognise; 0 is the newest. */
    Optional<Sent> earlier(TopicPartition partition, int back) {
        List<Sent> last = sent.getOrDefault(partition, List.of());
        return last.isEmpty() ? Optional.empty() : Optional.of(last.get(back % last.size()));
    }

    /** A snapshot of producer state holds only the last batch. */
    void brokersRestarted() {
        outlastedBrokers = true;
        sent.values().forEach(last -> keep(last, 1));
    }

    /** The producer goes on with its sequence numbers, as a client does that has not noticed. */
    void topicDeleted(String topic) {
        sent.keySet().removeIf(partition -> partition.topic().equals(topic));
    }

    private static void keep(List<Sent> last, int count) {
        last.subList(Math.min(count, last.size()), last.size()).clear();
    }
}
