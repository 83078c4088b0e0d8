package io.ottla.server.schedule.state;

import io.ottla.limits.heap.CompactTable;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the heap holds of one stored record, in 56 bytes. Entries are equal if they have one lane and one id. */
public final class Entry extends CompactTable.Row {
    static final Comparator<Entry> BY_TIME =
            Comparator.comparingLong(Entry::dueMs).thenComparingLong(Entry::offset);

    enum State {
        /** Its writer's transaction is open. */
        UNCOMMITTED,
        /** It is in its lane's queue, or in a move. */
        QUEUED,
        /** It waits for the end of the transactions that have its tombstone. */
        CLAIMED,
        /** It could not be delivered, and waits for its lane's next try. */
        HELD,
        /** It is replaced or cancelled, or is a cancellation. It only needs its tombstone. */
        OBSOLETE,
        GONE
    }

    private static final State[] STATES = State.values();

    final Lane lane;

    /** How many open transactions have its tombstone. */
    byte claims;

    boolean hasFailed;

    private final long offset;
    private final long dueMs;
    private final long idHigh;
    private final int idLow;
    private byte state;

    /** 96 bits of a hash of a record's id. */
    public record Id(long high, int low) {
        /** Of a record without an id. */
        public static final Id NONE = new Id(0, 0);
    }

    Entry(Lane lane, long offset, long dueMs, Id id) {
        this.lane = lane;
        this.offset = offset;
        this.dueMs = dueMs;
        this.idHigh = id.high();
        this.idLow = id.low();
    }

    /** Where the record is stored. */
    public long offset() {
        return offset;
    }

    /** When it is due, in epoch milliseconds. */
    public long dueMs() {
        return dueMs;
    }

    /** Its writer and its topic. */
    public Lane.Name laneName() {
        return lane.name;
    }

    /** Whether it is committed, and neither delivered, replaced nor cancelled. */
    public boolean isPending() {
        return is(State.QUEUED) || is(State.CLAIMED) || is(State.HELD);
    }

    /** Why its lane has last failed, if it has failed itself. */
    public Optional<String> problem() {
        return hasFailed ? Optional.of(lane.problem) : Optional.empty();
    }

    boolean hasId() {
        return idHigh != 0 || idLow != 0;
    }

    boolean is(State wanted) {
        return STATES[state] == wanted;
    }

    @SuppressWarnings("EnumOrdinal") // A reference would take 8 more bytes of each entry.
    void become(State next) {
        state = (byte) next.ordinal();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Entry that && lane.equals(that.lane) && idHigh == that.idHigh && idLow == that.idLow;
    }

    @Override
    public int hashCode() {
        return hashOf(idHigh + lane.name.hashCode());
    }
}
