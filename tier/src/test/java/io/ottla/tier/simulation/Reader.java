package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T10_READS_ARE_THE_LOG;
import static io.ottla.tier.simulation.Invariant.T8_OUTCOMES_NEVER_CHANGE;

import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.producer.AbortedTransaction;
import java.util.List;
import java.util.Optional;

/** Reads a replica as {@code LogReader} does for {@code read_committed}, and compares every answer with the oracle. */
final class Reader {
    final HostedReplica replica;
    long offset;

    private final World world;
    private final Oracle oracle;

    Reader(HostedReplica replica, long offset) {
        this.replica = replica;
        this.offset = offset;
        this.world = replica.process.cluster.world;
        this.oracle = replica.oracle;
    }

    /** Fetches once. Returns whether that brought records. */
    boolean fetch() {
        LogView view = replica.log();
        offset = Math.max(offset, view.logStartOffset());
        long limit = view.lastStableOffset();
        if (offset >= limit) {
            return false;
        }
        ReadResult result = view.read(offset, 1 + world.random.nextInt(600), limit, true);
        world.check(
                !(result instanceof ReadResult.OutOfRange),
                T10_READS_ARE_THE_LOG,
                "{} is out of range on {}",
                offset,
                replica);
        if (!(result instanceof ReadResult.Read read)) {
            return false;
        }
        List<AbortedTransaction> aborted =
                view.abortedTransactions(offset, read.slice(), limit).orElseThrow();
        List<Batch> batches = Batch.in(Batch.bytesOf(read.slice()));
        if (offset < view.localStartOffset()) {
            world.seen.add(aborted.isEmpty() ? World.Event.REMOTE_READ : World.Event.REMOTE_ABORT);
        }
        batches.forEach(batch -> check(batch, aborted));
        return !batches.isEmpty();
    }

    private void check(Batch batch, List<AbortedTransaction> aborted) {
        world.check(
                batch.base() <= offset && offset < batch.next() && oracle.wasWritten(batch),
                T10_READS_ARE_THE_LOG,
                "{} serves {} for offset {}",
                replica,
                batch,
                offset);
        offset = batch.next();
        if (!replica.isCurrent() || batch.base() < replica.process.cluster.replicaInvariants.knownFrom(replica)) {
            return;
        }
        world.check(oracle.has(batch), T10_READS_ARE_THE_LOG, "{} serves {} of another history", replica, batch);
        if (batch.kind() == Batch.Kind.TRANSACTIONAL) {
            boolean shown = aborted.stream()
                    .noneMatch(one -> one.producerId() == batch.producer()
                            && one.firstOffset() <= batch.base()
                            && batch.base() < one.lastOffset());
            world.check(
                    oracle.outcome(batch, Long.MAX_VALUE).equals(Optional.of(shown))
                            && oracle.tieredOutcomes.getOrDefault(batch.base(), shown) == shown,
                    T8_OUTCOMES_NEVER_CHANGE,
                    "{} serves {} with the aborted transactions {}",
                    replica,
                    batch,
                    aborted);
        }
    }
}
