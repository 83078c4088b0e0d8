package io.ottla.server.schedule.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The log of scheduled records with its writers, its transactions and its cleaner, and the history that G8 is checked against. */
final class SimulatedSchedule {
    /** It refuses every record for good. */
    static final String BROKEN_TOPIC = "broken";

    private static final int TIMEOUT_MS = 4_000;

    final Random random;
    final NavigableMap<Long, Item> log = new TreeMap<>();
    long end;
    long nowMs = 1;
    boolean peace;

    private final Map<String, Integer> seen;
    private final List<Transaction> unmarked = new ArrayList<>();
    private final List<Transaction> ofWriters = new ArrayList<>();
    private final Map<String, Transaction> byTransactionalId = new HashMap<>();

    /** The offset at which each committed record has taken effect. */
    private final Map<Stored, Long> effective = new LinkedHashMap<>();

    private final Set<Long> delivered = new HashSet<>();
    private final Set<Long> cancelled = new HashSet<>();
    private long producers;

    sealed interface Item {
        Transaction transaction();
    }

    record Stored(Transaction transaction, long offset, Lane.Name lane, long dueMs, Entry.Id id) implements Item {}

    record Tombstone(Transaction transaction, long of) implements Item {}

    record Marker(Transaction transaction) implements Item {}

    static final class Transaction {
        final long producer;
        final long beganMs;
        final List<Stored> written = new ArrayList<>();
        final Map<Long, Long> tombstoneOffsets = new HashMap<>();
        boolean open;
        boolean committed;
        long markerOffset = Long.MAX_VALUE;

        Transaction(long producer, long beganMs) {
            this.producer = producer;
            this.beganMs = beganMs;
            open = producer != Timetable.NO_TRANSACTION;
            committed = !open;
            markerOffset = open ? Long.MAX_VALUE : -1;
        }
    }

    SimulatedSchedule(Random random, Map<String, Integer> seen) {
        this.random = random;
        this.seen = seen;
    }

    void note(String event) {
        seen.merge(event, 1, Integer::sum);
    }

    boolean chance(int oneIn) {
        return !peace && random.nextInt(oneIn) == 0;
    }

    void tick() {
        nowMs += random.nextInt(20);
        for (Transaction one : List.copyOf(unmarked)) {
            one.open &= nowMs - one.beganMs < TIMEOUT_MS;
            if (!one.open && random.nextInt(3) == 0) {
                mark(one);
            }
        }
    }

    /** A writer acts, or the cleaner does. */
    void disturb(long slowestReader) {
        tick();
        ofWriters.removeIf(one -> !one.open);
        if (chance(40)) {
            ofWriters.add(begin("writer " + producers));
        } else if (chance(20) && !ofWriters.isEmpty()) {
            decide(ofWriters.getFirst(), random.nextInt(3) > 0);
        } else if (chance(30)) {
            compact(slowestReader);
        } else if (chance(5)) {
            write(
                    ofWriters.isEmpty() || chance(2)
                            ? new Transaction(Timetable.NO_TRANSACTION, nowMs)
                            : ofWriters.getLast());
        }
    }

    private void write(Transaction transaction) {
        Lane.Name lane =
                new Lane.Name("user" + random.nextInt(2), chance(25) ? BROKEN_TOPIC : "topic" + random.nextInt(2));
        Entry.Id id = chance(4) ? Entry.Id.NONE : new Entry.Id(1 + random.nextInt(3), 0);
        long dueMs = !id.equals(Entry.Id.NONE) && chance(6) ? -1 : nowMs + random.nextInt(chance(5) ? 5_000 : 300);
        Stored record = new Stored(transaction, end, lane, dueMs, id);
        log.put(end++, record);
        transaction.written.add(record);
        if (transaction.committed) {
            effective.put(record, record.offset());
        }
    }

    /** Fences the id's last transaction, and waits for its marker. */
    Transaction begin(String transactionalId) {
        Transaction begun = new Transaction(producers++, nowMs);
        Transaction before = byTransactionalId.put(transactionalId, begun);
        if (before != null && unmarked.contains(before)) {
            before.open = false;
            mark(before);
        }
        unmarked.add(begun);
        return begun;
    }

    void claim(Transaction transaction, long offset) {
        transaction.tombstoneOffsets.put(offset, end);
        log.put(end++, new Tombstone(transaction, offset));
    }

    /** Returns whether it was still open. */
    boolean decide(Transaction transaction, boolean commit) {
        boolean wasOpen = transaction.open;
        transaction.committed |= wasOpen && commit;
        transaction.open = false;
        return wasOpen;
    }

    private void mark(Transaction transaction) {
        unmarked.remove(transaction);
        transaction.markerOffset = end;
        if (transaction.committed) {
            transaction.written.forEach(record -> effective.put(record, end));
        }
        log.put(end++, new Marker(transaction));
    }

    /** Cleans up to some offset below the first open transaction. A tombstone stays until every reader has passed its marker. */
    private void compact(long slowestReader) {
        long stable = log.entrySet().stream()
                .filter(item -> item.getValue().transaction().markerOffset == Long.MAX_VALUE)
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElse(end);
        SortedMap<Long, Item> clean = log.headMap(Math.max(0, stable - random.nextInt(4)));
        for (Item item : List.copyOf(clean.values())) {
            if (item instanceof Tombstone(Transaction by, long of) && by.committed) {
                log.remove(of);
            }
        }
        clean.values()
                .removeIf(item -> !(item instanceof Marker)
                        && (!item.transaction().committed
                                || (item instanceof Tombstone && item.transaction().markerOffset < slowestReader)));
    }

    /** A mover has committed this record to its topic. It had written it at that time. */
    void delivered(Stored record, Transaction by, long atMs) {
        note("delivered");
        assertThat(effective).as("the committed records").containsKey(record);
        assertThat(atMs).as("the delivery of %s", record).isGreaterThanOrEqualTo(record.dueMs());
        assertThat(record.dueMs()).as("a cancellation was delivered").isPositive();
        assertThat(delivered.add(record.offset()))
                .as("%s is delivered once", record)
                .isTrue();
        assertThat(cancelled).doesNotContain(record.offset());
        assertThat(replacedAt(record))
                .as("%s was replaced before its move", record)
                .isGreaterThan(by.tombstoneOffsets.get(record.offset()));
    }

    /** An operator's cancellation is committed. */
    void cancelled(long offset) {
        note("cancelled");
        assertThat(delivered).doesNotContain(offset);
        cancelled.add(offset);
    }

    /** Where the first later record with its id has taken effect. */
    private long replacedAt(Stored record) {
        long since = effective.get(record);
        return effective.entrySet().stream()
                .filter(other -> !record.id().equals(Entry.Id.NONE)
                        && other.getKey().id().equals(record.id())
                        && other.getKey().lane().equals(record.lane())
                        && (other.getValue() > since
                                || (other.getValue() == since && other.getKey().offset() > record.offset())))
                .mapToLong(Map.Entry::getValue)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    void makePeace() {
        peace = true;
    }

    /** Every record that nobody has replaced or cancelled is delivered, except those of the broken topic. They are still pending. */
    void check(List<Long> pending) {
        List<Stored> owed = effective.keySet().stream()
                .filter(record -> record.dueMs() > 0
                        && !delivered.contains(record.offset())
                        && !cancelled.contains(record.offset())
                        && replacedAt(record) == Long.MAX_VALUE)
                .toList();
        assertThat(owed)
                .as("undelivered")
                .allMatch(record -> record.lane().topic().equals(BROKEN_TOPIC));
        assertThat(pending)
                .containsExactlyInAnyOrderElementsOf(
                        owed.stream().map(Stored::offset).toList());
        compact(Long.MAX_VALUE);
        assertThat(log.values())
                .as("what compaction could remove")
                .filteredOn(item -> item instanceof Stored one && one.offset() < end - 8)
                .hasSizeLessThanOrEqualTo(owed.size() + 8);
    }
}
