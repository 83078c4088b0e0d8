package io.ottla.tier.simulation;

import io.ottla.actors.metadata.tier.TierPointer;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** What the one partition of a topic must hold: the log of its newest leader, kept apart from all replicas. */
final class Oracle {
    /** By base offset. */
    final NavigableMap<Long, Batch> log = new TreeMap<>();
    /** Whether each transactional batch in the store counts as committed, by base offset. */
    final NavigableMap<Long, Boolean> tieredOutcomes = new TreeMap<>();

    long highWatermark;
    /** Whether the next leader may lack committed records above the store's end. */
    boolean mayLose;
    /** Below this, replicas may lack records that the store lacks too: tiering was off, or the pointer was put back. */
    long floor;
    /** The greatest offset that DeleteRecords has asked for. */
    long deletionAsked;
    /** The greatest offset that DeleteRecords has been answered for. */
    long deletionAnswered;
    /** Where the next leader must cut its log, as a mirror's does. */
    OptionalLong cut = OptionalLong.empty();

    private final Set<ByteBuffer> everWritten;

    /** The set is shared, because a restore gives the batches to another topic. */
    Oracle(Set<ByteBuffer> everWritten) {
        this.everWritten = everWritten;
    }

    /** Any leader has appended this, also a deposed one. */
    void written(Batch batch) {
        everWritten.add(batch.bytes());
    }

    boolean wasWritten(Batch batch) {
        return everWritten.contains(batch.bytes());
    }

    boolean has(Batch batch) {
        return batch.equals(log.get(batch.base()));
    }

    /** The batches that begin in this range. */
    Collection<Batch> between(long from, long to) {
        return log.subMap(Math.min(from, to), to).values();
    }

    /** Whether the transaction of this batch commits; empty unless its marker lies below the limit. */
    Optional<Boolean> outcome(Batch batch, long limit) {
        return between(batch.next(), limit).stream()
                .filter(one -> one.kind() == Batch.Kind.MARKER && one.producer() == batch.producer())
                .findFirst()
                .map(Batch::commits);
    }

    /** The pointer has gone back, by switching off, a cut or an older journal. */
    void pointerFell(TierPointer from, TierPointer to) {
        floor = Math.max(floor, Math.max(from.next(), from.highestEnd()));
        deletionAnswered = Math.min(deletionAnswered, to.start());
        tieredOutcomes.tailMap(to.hasRecords() ? to.end() : 0).clear();
    }
}
