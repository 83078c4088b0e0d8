package io.ottla.server.schedule.state;

import java.util.ArrayList;
import java.util.List;

/** The entries that one transaction may end. One thread at a time. */
public final class Move {
    final List<Entry> claimed = new ArrayList<>();

    /** What has left its lane's queue for this move. */
    final List<Entry> dequeued = new ArrayList<>();

    final List<Lane> lanes = new ArrayList<>();

    private final List<List<Entry>> portions = new ArrayList<>();

    Move() {}

    void add(List<Entry> portion) {
        portions.add(portion);
    }

    /** Each portion has entries of one lane. They must be claimed in their order, and the rest may be left at any point. */
    public List<List<Entry>> portions() {
        return portions;
    }

    /** The transaction gets this entry's tombstone. */
    public void claim(Entry entry) {
        claimed.add(entry);
    }
}
