package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T5_ONLY_TIERED_SEGMENTS_GO;
import static io.ottla.tier.simulation.Invariant.T6_DELETED_STAYS_DELETED;
import static io.ottla.tier.simulation.Invariant.T7_LEADERS_CONTINUE_THE_STORE;
import static io.ottla.tier.simulation.Invariant.T8_OUTCOMES_NEVER_CHANGE;
import static io.ottla.tier.simulation.Invariant.T9_REBUILDS_LOSE_NOTHING;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.LogView;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Compares the replicas' logs with the oracle, and lets the oracle follow the newest leader. */
final class ReplicaInvariants {
    private final World world;
    private final Journal journal;

    ReplicaInvariants(World world, Journal journal) {
        this.world = world;
        this.journal = journal;
    }

    /** The first offset that every replica must know about. */
    long knownFrom(HostedReplica replica) {
        return Math.max(replica.oracle.floor, journal.pointer().start());
    }

    /** Its local start has risen. */
    void trimmed(HostedReplica replica) {
        long localStart = replica.log().localStartOffset();
        if (replica.isTiered()) {
            world.check(localStart <= replica.tier.next(), T5_ONLY_TIERED_SEGMENTS_GO, "{} has trimmed", replica);
        } else {
            replica.oracle.floor = Math.max(replica.oracle.floor, localStart);
        }
    }

    /** A crash may have come between a new leader's markers and its first view. */
    void opened(HostedReplica replica) {
        Batch.local(replica.log(), replica.log().localStartOffset()).stream()
                .filter(batch -> batch.kind() == Batch.Kind.MARKER)
                .forEach(replica.oracle::written);
    }

    /** A handover says nothing of a store that was cut, emptied or adopted after it was asked for. */
    void rebuilt(HostedReplica replica) {
        TierPointer tier = replica.tier;
        world.check(
                tier.history() == replica.links.askedFor.history()
                        && tier.hasRecords()
                        && tier.cut().isEmpty(),
                T9_REBUILDS_LOSE_NOTHING,
                "{} has rebuilt from {} under {}",
                replica,
                replica.links.askedFor,
                tier);
    }

    /** The replica leads in a new epoch, perhaps after it has appended markers. */
    void began(HostedReplica leader) {
        opened(leader);
        world.check(
                leader.log().logEndOffset() >= leader.tier.next(),
                T7_LEADERS_CONTINUE_THE_STORE,
                "{} ends before the store",
                leader);
        if (leader.isCurrent()) {
            tookOver(leader);
        }
    }

    private void tookOver(HostedReplica leader) {
        Oracle oracle = leader.oracle;
        TierPointer tier = leader.tier;
        LogView view = leader.log();
        List<Batch> local = Batch.local(view, view.localStartOffset());
        long tiered = tier.hasRecords() ? tier.end() : 0;
        world.check(
                view.logEndOffset() >= tier.next()
                        && local.stream().allMatch(batch -> batch.base() >= tiered || oracle.has(batch)),
                T7_LEADERS_CONTINUE_THE_STORE,
                "{} has {}",
                leader,
                local);
        world.check(
                view.localStartOffset() <= Math.max(tier.next(), oracle.floor),
                T7_LEADERS_CONTINUE_THE_STORE,
                "{} lacks records that the store lacks too",
                leader);
        if (!oracle.mayLose) {
            long from = Math.max(tier.next(), oracle.floor);
            Collection<Batch> committed = oracle.between(from, oracle.highWatermark);
            world.check(
                    new HashSet<>(local).containsAll(committed),
                    T9_REBUILDS_LOSE_NOTHING,
                    "{} lacks some of {}",
                    leader,
                    committed);
        }
        oracle.highWatermark = Math.max(oracle.mayLose ? 0 : oracle.highWatermark, view.highWatermark());
        oracle.mayLose = false;
        oracle.log.tailMap(tiered).clear();
        local.forEach(batch -> oracle.log.put(batch.base(), batch));
        oracle.tieredOutcomes
                .tailMap(knownFrom(leader))
                .forEach((base, commits) -> world.check(
                        oracle.outcome(oracle.log.get(base), Long.MAX_VALUE).equals(Optional.of(commits)),
                        T8_OUTCOMES_NEVER_CHANGE,
                        "{} lacks the outcome of {}",
                        leader,
                        oracle.log.get(base)));
        checkMemory(leader);
        checkStart(leader);
    }

    void checkStart(HostedReplica leader) {
        world.check(
                leader.log().logStartOffset() >= leader.oracle.deletionAnswered,
                T6_DELETED_STAYS_DELETED,
                "{} serves records below {}",
                leader,
                leader.oracle.deletionAnswered);
    }

    /** A replica knows the epochs and the producers of all its records, wherever they lie. */
    void checkMemory(HostedReplica replica) {
        LogView view = replica.log();
        Map<Long, Integer> sequences = new TreeMap<>();
        for (Batch batch : replica.oracle.between(knownFrom(replica), view.logEndOffset())) {
            world.check(
                    view.epochOf(batch.base()).equals(OptionalInt.of(batch.epoch())),
                    T9_REBUILDS_LOSE_NOTHING,
                    "{} has the epoch {} for {}",
                    replica,
                    view.epochOf(batch.base()),
                    batch);
            if (batch.kind() != Batch.Kind.MARKER) {
                sequences.put(batch.producer(), batch.lastSequence());
            }
        }
        replica.producers().forEach(known -> sequences.remove(known.producerId(), known.lastSequence()));
        world.check(sequences.isEmpty(), T9_REBUILDS_LOSE_NOTHING, "{} lacks the sequences {}", replica, sequences);
    }

    void appended(HostedReplica leader, Batch batch) {
        leader.oracle.written(batch);
        leader.storeAhead.ifPresent(ahead -> world.check(
                ahead.history() != leader.tier.history() || batch.base() >= ahead.end(),
                T7_LEADERS_CONTINUE_THE_STORE,
                "{} assigns {}, which it knows the store to hold",
                leader,
                batch.base()));
        if (!leader.isCurrent()) {
            return;
        }
        world.check(
                batch.base() >= journal.pointer().end()
                        || journal.pointer().cut().isPresent(),
                T7_LEADERS_CONTINUE_THE_STORE,
                "{} assigns {} again",
                leader,
                batch.base());
        world.check(
                batch.kind() == Batch.Kind.MARKER
                        || leader.oracle.between(knownFrom(leader), batch.base()).stream()
                                .noneMatch(one -> one.producer() == batch.producer()
                                        && one.lastSequence() == batch.lastSequence()),
                T9_REBUILDS_LOSE_NOTHING,
                "{} appends {} twice",
                leader,
                batch);
        leader.oracle.log.put(batch.base(), batch);
    }
}
