package io.ottla.server.schedule.state;

import io.ottla.limits.heap.CompactTable;
import io.ottla.server.schedule.state.Entry.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The index of the scheduled records, as the log has them up to some offset, and the decisions about their moves (safety rule G8).
 * Not thread-safe.
 *
 * <pre>
 * begin    take the due entries
 *          write their tombstones in a transaction, and read the log up to the last of them
 * won      write the entries that are still pending to their topics, and commit
 * finish
 * </pre>
 *
 * <p>So the log orders each move against replacements, cancellations and other movers, and no mover has to know that it is the only one.
 * A writer's transaction takes effect at its marker. It holds up nothing while it is open.
 */
public final class Timetable {
    /** Stands for the producer of a record outside a transaction. */
    public static final long NO_TRANSACTION = -1;

    /** An entry with its places in the lists and the table of ids. */
    public static final int ENTRY_BYTES = 88;

    private static final int LANE_BYTES = 1_000;

    private final int entriesPerMove;

    /** The lane whose turn is next comes first. */
    private final SequencedMap<Lane.Name, Lane> lanes = new LinkedHashMap<>();

    private final CompactTable<Entry> pendingById = new CompactTable<>();
    private final Map<Long, OpenTransaction> transactions = new HashMap<>();

    /** Also has entries that are gone, until they are half of it. */
    private List<Entry> byOffset = new ArrayList<>();

    private int gone;

    private record OpenTransaction(List<Entry> written, List<Entry> claimed) {}

    /**
     * The figures of a lane.
     *
     * @param failed the pending records that could not be delivered
     * @param firstDueMs of those that are not held back; {@link Long#MAX_VALUE} if there are none
     */
    public record Status(
            Lane.Name name,
            int pending,
            int failed,
            long failingSinceMs,
            String problem,
            long firstDueMs,
            long heapBytes) {}

    /** An empty index. */
    public Timetable(int entriesPerMove) {
        this.entriesPerMove = entriesPerMove;
    }

    /** Reads a record. A negative {@code dueMs} makes it the cancellation of its id. Offsets ascend. */
    public void readRecord(long producer, long offset, Lane.Name name, long dueMs, Entry.Id id) {
        Entry entry = new Entry(lanes.computeIfAbsent(name, Lane::new), offset, dueMs, id);
        entry.lane.entries++;
        byOffset.add(entry);
        if (producer == NO_TRANSACTION) {
            admit(entry);
        } else {
            transaction(producer).written().add(entry);
        }
    }

    /** Reads the tombstone of the record at this offset. */
    public void readTombstone(long producer, long ofOffset) {
        find(ofOffset).ifPresent(entry -> {
            if (producer == NO_TRANSACTION) {
                remove(entry);
            } else {
                entry.claims++;
                transaction(producer).claimed().add(entry);
            }
        });
    }

    /** Reads the marker that ends a transaction. */
    public void readMarker(long producer, boolean committed) {
        OpenTransaction ended = transactions.remove(producer);
        if (ended == null) {
            return;
        }
        ended.written().stream()
                .filter(entry -> entry.is(State.UNCOMMITTED))
                .forEach(committed ? this::admit : this::remove);
        for (Entry entry : ended.claimed()) {
            entry.claims--;
            if (committed) {
                remove(entry);
            } else if (entry.claims == 0 && entry.is(State.CLAIMED)) {
                entry.lane.enqueue(entry);
            }
        }
    }

    private OpenTransaction transaction(long producer) {
        return transactions.computeIfAbsent(producer, _ -> new OpenTransaction(new ArrayList<>(), new ArrayList<>()));
    }

    private void admit(Entry entry) {
        Entry replaced = entry.hasId() ? pendingById.find(entry) : null;
        if (replaced != null) {
            makeObsolete(replaced);
        }
        if (entry.dueMs() < 0) {
            makeObsolete(entry);
            return;
        }
        if (entry.hasId()) {
            pendingById.add(entry);
        }
        entry.lane.pending++;
        entry.lane.enqueue(entry);
    }

    private void makeObsolete(Entry entry) {
        endPending(entry);
        entry.become(State.OBSOLETE);
        entry.lane.obsolete.add(entry);
    }

    private void endPending(Entry entry) {
        if (entry.isPending()) {
            entry.lane.pending--;
            entry.lane.failed -= entry.hasFailed ? 1 : 0;
            if (entry.hasId()) {
                pendingById.remove(entry);
            }
        }
    }

    /** Forgets an entry, because its tombstone is committed or the log no longer has it. */
    public void remove(Entry entry) {
        if (entry.is(State.GONE)) {
            return;
        }
        endPending(entry);
        entry.become(State.GONE);
        if (--entry.lane.entries == 0) {
            lanes.remove(entry.lane.name);
        }
        if (++gone > byOffset.size() / 2) {
            byOffset = byOffset.stream()
                    .filter(one -> !one.is(State.GONE))
                    .collect(Collectors.toCollection(ArrayList::new));
            lanes.values().forEach(Lane::sweep);
            gone = 0;
        }
    }

    /**
     * Whether {@link #begin} would find work. It first queues the held entries whose try is due.
     *
     * @param topicStates gives a value that changes when a topic may accept what it has refused
     */
    public boolean hasWork(boolean ofSuspects, Function<String, ?> topicStates, long nowMs) {
        lanes.values().forEach(lane -> lane.retryIfDue(topicStates, nowMs));
        return lanes.values().stream().anyMatch(lane -> hasWork(lane, ofSuspects, nowMs));
    }

    private static boolean hasWork(Lane lane, boolean ofSuspects, long nowMs) {
        return !lane.isMoving && lane.isSuspect == ofSuspects && (lane.hasObsolete() || lane.firstDueMs() <= nowMs);
    }

    /** Begins a move of the lanes that have work, in equal portions; or of one suspect lane. */
    public Move begin(boolean ofSuspects, long nowMs) {
        Move move = new Move();
        lanes.values().stream()
                .filter(lane -> hasWork(lane, ofSuspects, nowMs))
                .limit(ofSuspects ? 1 : entriesPerMove)
                .forEach(move.lanes::add);
        for (Lane lane : move.lanes) {
            List<Entry> portion = lane.take(entriesPerMove / move.lanes.size(), nowMs);
            portion.stream().filter(Entry::isPending).forEach(move.dequeued::add);
            move.add(portion);
            lane.isMoving = true;
        }
        return move;
    }

    /** Begins a move that delivers nothing. It ends with this entry, unless too many obsolete ones must go first. Empty while the entry is claimed. */
    public Optional<Move> beginCancel(Entry entry) {
        if (entry.claims > 0) {
            return Optional.empty();
        }
        Move move = new Move();
        List<Entry> portion = entry.lane.take(entriesPerMove, Long.MIN_VALUE);
        if (portion.size() < entriesPerMove) {
            portion.add(entry);
        }
        move.add(portion);
        return Optional.of(move);
    }

    /**
     * Keeps a record of a move back.
     *
     * @param refused whether it has made a transaction fail
     */
    public void hold(Entry entry, String why, boolean refused, Object topicState, long nowMs) {
        if (entry.is(State.QUEUED)) {
            entry.lane.hold(entry, why, refused, topicState, nowMs);
        }
    }

    /**
     * The claimed entries that the move delivers or cancels. Ask when its tombstones have been read.
     *
     * @return empty if the move must abort, because another open transaction has one of them too
     */
    public Optional<List<Entry>> won(Move move) {
        return Optional.of(move.claimed.stream().filter(Entry::isPending).toList())
                .filter(pending -> pending.stream().allMatch(entry -> entry.claims == 1));
    }

    /** Ends a move. If its outcome is unknown, it counts as not committed, and its marker decides. */
    public void finish(Move move, boolean committed) {
        if (committed) {
            move.claimed.forEach(this::remove);
        }
        move.dequeued.stream().filter(entry -> entry.is(State.QUEUED)).forEach(entry -> entry.lane.enqueue(entry));
        for (Lane lane : move.lanes) {
            lane.isMoving = false;
            lane.isSuspect &= !committed;
        }
        // A move may end before its last portions. Their lanes come first in the next one.
        Stream.concat(move.lanes.stream().limit(1), move.claimed.stream().map(entry -> entry.lane))
                .distinct()
                .filter(lane -> lane.entries > 0)
                .forEach(lane -> lanes.putLast(lane.name, lane));
    }

    /** The entry at this offset, unless it is gone. */
    public Optional<Entry> find(long offset) {
        int low = 0;
        int high = byOffset.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (byOffset.get(middle).offset() < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Optional.ofNullable(low < byOffset.size() ? byOffset.get(low) : null)
                .filter(entry -> entry.offset() == offset && !entry.is(State.GONE));
    }

    /** The pending entry with this id. */
    public Optional<Entry> find(Lane.Name name, Entry.Id id) {
        return Optional.ofNullable(lanes.get(name)).map(lane -> pendingById.find(new Entry(lane, 0, 0, id)));
    }

    /** The first pending entries that are wanted, by their time. */
    public List<Entry> list(Predicate<Entry> wanted, int most) {
        PriorityQueue<Entry> first = new PriorityQueue<>(Entry.BY_TIME.reversed());
        for (Entry entry : byOffset) {
            if (entry.isPending()
                    && (first.size() < most || Entry.BY_TIME.compare(entry, first.element()) < 0)
                    && wanted.test(entry)) {
                first.add(entry);
                if (first.size() > most) {
                    first.remove();
                }
            }
        }
        return first.stream().sorted(Entry.BY_TIME).toList();
    }

    /** Whether it has no entry. */
    public boolean isEmpty() {
        return lanes.isEmpty();
    }

    /** The figures of all lanes. */
    public List<Status> status() {
        return lanes.values().stream()
                .map(lane -> new Status(
                        lane.name,
                        lane.pending,
                        lane.failed,
                        lane.failingSinceMs,
                        lane.problem,
                        lane.firstDueMs(),
                        LANE_BYTES + (long) lane.entries * ENTRY_BYTES))
                .toList();
    }
}
