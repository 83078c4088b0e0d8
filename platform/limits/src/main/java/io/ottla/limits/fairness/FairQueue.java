package io.ottla.limits.fairness;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A queue in which principals take turns, however much each has waiting (safety rule X3). Its user bounds it. Not thread-safe. */
public final class FairQueue<T> {
    private final Map<String, Deque<T>> inTurn = new LinkedHashMap<>();

    /** Puts an item behind the principal's others. */
    public void add(String principal, T item) {
        inTurn.computeIfAbsent(principal, first -> new ArrayDeque<>()).add(item);
    }

    /** Takes the oldest item of the next principal that may have a turn; null if there is none. */
    public @Nullable T poll(Predicate<String> mayHaveTurn) {
        for (String principal : inTurn.keySet()) {
            if (mayHaveTurn.test(principal)) {
                return take(principal);
            }
        }
        return null;
    }

    private T take(String principal) {
        Deque<T> items = Objects.requireNonNull(inTurn.remove(principal));
        T item = items.remove();
        if (!items.isEmpty()) {
            inTurn.put(principal, items);
        }
        return item;
    }

    /** Whether nothing waits. */
    public boolean isEmpty() {
        return inTurn.isEmpty();
    }
}
