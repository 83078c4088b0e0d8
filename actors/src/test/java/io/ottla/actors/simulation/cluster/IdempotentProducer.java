package io.ottla.actors.simulation.cluster;

import io.ottla.storage.append.AppendOrigin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A producer with acks=all and several batches in flight on one connection. After an error it waits for the other answers, and sends
 * all open batches again. It ends after a few batches, or gives up.
 */
final class IdempotentProducer {
    /** The value of a record is its producer's id times this, plus its sequence number. */
    static final int VALUES = 100;

    private static final int MAX_IN_FLIGHT = 5;
    private static final int SLOWEST_ANSWER_MS = 60;
    private static final long REQUEST_TIMEOUT_MS = 300;
    private static final long DELIVERY_TIMEOUT_MS = 1_500;

    private final SimulatedCluster cluster;
    private final long id;
    private final int node;
    private final int partition;
    private final int batches;
    private final NavigableSet<Integer> open = new TreeSet<>();
    private final Set<Integer> inFlight = new HashSet<>();
    private final List<Long> acknowledged = new ArrayList<>();
    private Optional<ReplicaAccess> connection = Optional.empty();
    private int connections;
    private int made;
    private long answeredMs;
    private long acknowledgedMs;
    private boolean refused;
    private boolean droppedABatch;

    /** A producer that believes what this node says about leaders. */
    IdempotentProducer(SimulatedCluster cluster, long id, int node, int partition) {
        this.cluster = cluster;
        this.id = id;
        this.node = node;
        this.partition = partition;
        this.batches = 2 + cluster.random().nextInt(10);
        this.acknowledgedMs = nowMs();
    }

    boolean hasEnded() {
        return droppedABatch || (made == batches && open.isEmpty()) || nowMs() - acknowledgedMs > DELIVERY_TIMEOUT_MS;
    }

    void tick() {
        if (made < batches && open.size() < MAX_IN_FLIGHT && cluster.random().nextInt(4) == 0) {
            open.add(made++);
        }
        if (inFlight.isEmpty() || nowMs() - answeredMs > REQUEST_TIMEOUT_MS) {
            connect();
        }
        connection.filter(replica -> !refused && replica.isSameProcess()).ifPresent(replica -> {
            for (int sequence : open) {
                if (inFlight.add(sequence)) {
                    send(replica, sequence);
                }
            }
        });
    }

    private void connect() {
        connection =
                open.isEmpty() ? Optional.empty() : cluster.replica(cluster.leaderAsSeenBy(node, partition), partition);
        connections++;
        inFlight.clear();
        refused = false;
        answeredMs = nowMs();
    }

    private void send(ReplicaAccess replica, int sequence) {
        SimpleRecord record = ReplicaAccess.recordOf(id * VALUES + sequence);
        MemoryRecords batch = cluster.keeps(Rule.NUMBER_THE_BATCHES)
                ? MemoryRecords.withIdempotentRecords(Compression.NONE, id, (short) 0, sequence, record)
                : MemoryRecords.withRecords(Compression.NONE, record);
        int sentOn = connections;
        replica.append(batch, AppendOrigin.CLIENT, null, error -> {
            droppedABatch |= error == Errors.POLICY_VIOLATION;
            cluster.time().after(cluster.random().nextInt(SLOWEST_ANSWER_MS), () -> {
                if (sentOn == connections) {
                    answered(sequence, error);
                }
            });
        });
    }

    private void answered(int sequence, Errors error) {
        answeredMs = nowMs();
        inFlight.remove(sequence);
        if (error == Errors.NONE) {
            open.remove(sequence);
            acknowledged.add(id * VALUES + sequence);
            acknowledgedMs = nowMs();
        } else if (error.exception() instanceof RetriableException) {
            refused = true;
        } else {
            require(droppedABatch, "is told " + error + " for batch " + sequence);
            droppedABatch = true;
        }
    }

    /** In the end the log has these of its values. */
    void check(List<Long> stored) {
        List<Long> inOrder = LongStream.range(0, stored.size())
                .mapToObj(sequence -> id * VALUES + sequence)
                .toList();
        require(
                stored.containsAll(acknowledged),
                "has " + stored + " in the log, and " + acknowledged + " acknowledged");
        require(droppedABatch || stored.equals(inOrder), "has " + stored + " in the log");
    }

    private void require(boolean holds, String violation) {
        if (!holds && !cluster.isExcused(partition)) {
            throw new Invariants.Violation(
                    Invariant.PRODUCERS_KEEP_THEIR_ORDER,
                    "producer " + id + " of partition " + partition + " " + violation);
        }
    }

    private long nowMs() {
        return cluster.time().nowMs();
    }
}
