package io.ottla.coordinators.delivery.state;

import org.jspecify.annotations.Nullable;

/** Tells an ordered share partition the keys of its log, in the order of their offsets. It decides how far the partition looks ahead. */
public final class KeyScan {
    /** While so many jobs of a partition wait for their keys, it looks at no further ones. */
    public static final int MAX_WAITING = 20_000;
    /** How far the rest of a batch may exceed a bound. A batch that is left in its middle must be decompressed again. */
    private static final int MAX_EXCESS = 5_000;

    private final InFlight records;
    private final KeyOrder order;
    private final int ahead;
    private final boolean heapHasRoom;

    KeyScan(InFlight records, KeyOrder order, DeliveryRules rules, boolean heapHasRoom) {
        this.records = records;
        this.order = order;
        this.ahead = rules.maxInFlight();
        this.heapHasRoom = heapHasRoom;
    }

    /** The first unfinished offset whose key is not known. */
    public long nextOffset() {
        order.knowsBelow(records.firstUnfinished(order.end()));
        return order.end();
    }

    /** Whether the next batch is wanted. */
    public boolean wantsMore() {
        return wants(0) && (heapHasRoom || order.bytes() == 0 || isBehind());
    }

    private boolean wants(int excess) {
        long waitingAhead = order.waiting() - records.runs().behindKey();
        long freeAhead = order.end() - records.end() - waitingAhead;
        return isBehind() || (order.waiting() < MAX_WAITING + excess && freeAhead < ahead + excess);
    }

    private boolean isBehind() {
        return order.end() < records.end();
    }

    /** Whether the record at this offset is of no interest. */
    public boolean knows(long offset) {
        return offset < order.end()
                || (offset < records.end() && records.at(offset).state().isFinal());
    }

    /** Notes the key of the next record. Returns false if the scan takes no more. */
    public boolean note(long offset, byte @Nullable [] key) {
        if (!knows(offset) && key != null) {
            order.add(offset, key);
        }
        order.knowsBelow(offset + 1);
        return wants(MAX_EXCESS);
    }

    /** No further job lies below this offset. */
    public void passed(long offset) {
        order.knowsBelow(offset);
    }
}
