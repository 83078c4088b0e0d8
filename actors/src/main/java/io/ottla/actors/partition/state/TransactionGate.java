package io.ottla.actors.partition.state;

import io.ottla.storage.partition.PartitionLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Admits a transactional batch only while its transaction is open. If the log does not show that, the gate asks the transaction
 * coordinator. Later batches of the same producer wait meanwhile, in order.
 *
 * <p>An answer is valid only for the producer epoch that was verified (safety rule G4), so a batch of another epoch needs its own request.
 * A marker that is appended during a request may have ended that very transaction, so the request is then repeated.
 */
public final class TransactionGate {
    /** The most producers that wait for a coordinator; further ones get a retriable error. Also the most verifications that are remembered. */
    private static final int MAX_PRODUCERS = 10_000;

    private final Asker asker;
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private final Map<Long, Short> verified = new LinkedHashMap<>();

    /** Asks the coordinator. The answer must reach {@link TransactionGate#answered} on the partition's thread. */
    public interface Asker {
        void ask(TransactionCheck check);
    }

    private record Held(TransactionCheck check, Producers producers, Consumer<Errors> then) {}

    /** One producer's held batches. The coordinator is being asked about the first. */
    private static final class Waiting {
        private final Deque<Held> held = new ArrayDeque<>();
        private boolean askAgain;
    }

    public TransactionGate(Asker asker) {
        this.asker = asker;
    }

    /** Calls back with NONE once the transaction is known to be open, now or later, else with the error. */
    public void pass(TransactionCheck check, Producers producers, Consumer<Errors> then) {
        Waiting before = waiting.get(check.producerId());
        if (before != null) {
            before.held.add(new Held(check, producers, then));
        } else if (admits(check.producerId(), check.producerEpoch(), producers)) {
            then.accept(Errors.NONE);
        } else if (waiting.size() >= MAX_PRODUCERS) {
            then.accept(Errors.NOT_ENOUGH_REPLICAS);
        } else {
            Waiting asked = new Waiting();
            asked.held.add(new Held(check, producers, then));
            waiting.put(check.producerId(), asked);
            asker.ask(check);
        }
    }

    /** Whether a batch of this producer belongs to a transaction that is open. */
    public boolean admits(long producerId, short epoch, Producers producers) {
        Short known = verified.get(producerId);
        return (known != null && known == epoch) || producers.inTransaction(producerId, epoch);
    }

    /** The coordinator has answered. */
    public void answered(TransactionCheck check, Errors error) {
        Waiting asked = waiting.get(check.producerId());
        if (asked == null || !asked.held.element().check().equals(check)) {
            return;
        }
        boolean outdated = error == Errors.NONE && asked.askAgain;
        asked.askAgain = false;
        if (outdated) {
            asker.ask(check);
            return;
        }
        if (error == Errors.NONE) {
            admit(check);
        }
        release(asked.held, check.producerEpoch(), error);
        if (asked.held.isEmpty()) {
            waiting.remove(check.producerId());
        } else {
            asker.ask(asked.held.element().check());
        }
    }

    /** Calls back in order, up to the first batch that needs its own verification. A callback may {@link #refuse} the rest. */
    private void release(Deque<Held> held, short answeredEpoch, Errors error) {
        while (!held.isEmpty()) {
            Held first = held.element();
            TransactionCheck check = first.check();
            boolean answered = check.producerEpoch() == answeredEpoch;
            if (!answered && !admits(check.producerId(), check.producerEpoch(), first.producers())) {
                return;
            }
            held.remove();
            first.then().accept(answered ? error : Errors.NONE);
        }
    }

    private void admit(TransactionCheck check) {
        if (verified.size() >= MAX_PRODUCERS) {
            verified.remove(verified.keySet().iterator().next());
        }
        verified.put(check.producerId(), check.producerEpoch());
    }

    /** Records that a marker was appended, which invalidates the producer's earlier verification. */
    public void ended(long producerId) {
        verified.remove(producerId);
        Waiting asked = waiting.get(producerId);
        if (asked != null) {
            asked.askAgain = true;
        }
    }

    /** Fails all held batches with this error, and forgets all verifications. */
    public void refuse(Errors error) {
        List<Waiting> all = List.copyOf(waiting.values());
        waiting.clear();
        verified.clear();
        for (Waiting each : all) {
            while (!each.held.isEmpty()) {
                each.held.remove().then().accept(error);
            }
        }
    }

    /** What the log knows of producers: {@link PartitionLog#inTransaction}. */
    @FunctionalInterface
    public interface Producers {
        boolean inTransaction(long producerId, short epoch);
    }
}
