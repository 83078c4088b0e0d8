package io.ottla.server.schedule.state;

import io.ottla.server.schedule.state.Entry.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The records of one writer for one topic. Lanes take turns, so a backlog or a failure delays only its own lane. */
public final class Lane {
    private static final long RETRY_MS = 10_000;

    /** A try reads every held record, so many of them are tried less often. */
    private static final long RETRY_MS_PER_RECORD = 10;

    final Name name;

    /** May also have entries that have ended since. So may the two below. */
    PriorityQueue<Entry> queue = new PriorityQueue<>(Entry.BY_TIME);

    /** In the order in which they became obsolete. */
    Deque<Entry> obsolete = new ArrayDeque<>();

    private List<Entry> held = new ArrayList<>();

    /** The entries that are not gone. */
    int entries;

    int pending;
    int failed;
    long failingSinceMs;
    String problem = "";
    boolean isMoving;

    /** Whether its next move may fail or hang, and so needs a transaction of its own. */
    boolean isSuspect;

    private boolean holdsRefused;
    private long heldAtMs;
    private @Nullable Object heldUnder;

    /** A principal and a topic. */
    public record Name(String writer, String topic) {}

    Lane(Name name) {
        this.name = name;
    }

    /** Keeps the entry back until the topic changes, or until it is time for another try. */
    void hold(Entry entry, String why, boolean refused, Object topicState, long nowMs) {
        if (held.isEmpty()) {
            heldUnder = topicState;
            heldAtMs = nowMs;
        }
        if (!entry.hasFailed && failed++ == 0) {
            failingSinceMs = nowMs;
        }
        entry.hasFailed = true;
        entry.become(State.HELD);
        held.add(entry);
        problem = why;
        holdsRefused |= refused;
        isSuspect |= refused;
    }

    void retryIfDue(Function<String, ?> topicStates, long nowMs) {
        if (!held.isEmpty()
                && !isMoving
                && (Math.abs(nowMs - heldAtMs) >= Math.max(RETRY_MS, held.size() * RETRY_MS_PER_RECORD)
                        || !topicStates.apply(name.topic()).equals(heldUnder))) {
            held.stream().filter(entry -> entry.is(State.HELD)).forEach(this::enqueue);
            held = new ArrayList<>();
            isSuspect |= holdsRefused;
            holdsRefused = false;
        }
    }

    void enqueue(Entry entry) {
        entry.become(State.QUEUED);
        queue.add(entry);
    }

    /** When its first queued entry is due; {@link Long#MAX_VALUE} if it has none. */
    long firstDueMs() {
        while (!queue.isEmpty() && !queue.element().is(State.QUEUED)) {
            queue.remove();
        }
        return queue.isEmpty() ? Long.MAX_VALUE : queue.element().dueMs();
    }

    boolean hasObsolete() {
        while (!obsolete.isEmpty() && obsolete.element().is(State.GONE)) {
            obsolete.remove();
        }
        return !obsolete.isEmpty();
    }

    /**
     * The obsolete entries, and then the due ones, which leave the queue. The tombstone of a replacement must not be committed before
     * that of what it has replaced: after compaction, the next reader would take the replaced record for pending.
     */
    List<Entry> take(int most, long nowMs) {
        List<Entry> taken = new ArrayList<>();
        obsolete.stream().filter(entry -> entry.is(State.OBSOLETE)).limit(most).forEach(taken::add);
        while (taken.size() < most && firstDueMs() <= nowMs) {
            Entry entry = queue.remove();
            if (entry.claims > 0) {
                entry.become(State.CLAIMED);
            } else {
                taken.add(entry);
            }
        }
        return taken;
    }

    /** Gives up the memory of the entries that have ended. */
    void sweep() {
        PriorityQueue<Entry> kept = new PriorityQueue<>(Entry.BY_TIME);
        queue.stream().filter(entry -> entry.is(State.QUEUED)).forEach(kept::add);
        queue = kept;
        obsolete = obsolete.stream()
                .filter(entry -> entry.is(State.OBSOLETE))
                .collect(Collectors.toCollection(ArrayDeque::new));
        held = held.stream().filter(entry -> entry.is(State.HELD)).collect(Collectors.toCollection(ArrayList::new));
    }
}
