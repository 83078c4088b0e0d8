package io.ottla.coordinators.runtime;

import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands that all idle entities of a shard are to get, and how far they have come. Those that wait share the next pass. */
final class Sweeps {
    /** Further commands are dropped. The next expiry finds the offsets of deleted topics too. */
    private static final int MAX_WAITING = 1_000;

    private final Supplier<List<String>> ids;
    private final List<Function<String, CoordinatorCommand>> waiting = new ArrayList<>();
    private List<Function<String, CoordinatorCommand>> running = List.of();
    private Iterator<String> left = Collections.emptyIterator();

    /** {@code ids} gives the entities for a pass when it begins. */
    Sweeps(Supplier<List<String>> ids) {
        this.ids = ids;
    }

    void add(Function<String, CoordinatorCommand> command) {
        if (waiting.size() < MAX_WAITING && !waiting.contains(command)) {
            waiting.add(command);
        }
    }

    /** The next entity to look at; null once all have had all commands. */
    @Nullable
    String next() {
        if (!left.hasNext()) {
            running = List.copyOf(waiting);
            waiting.clear();
            left = running.isEmpty() ? Collections.emptyIterator() : ids.get().iterator();
            running = left.hasNext() ? running : List.of();
        }
        return left.hasNext() ? left.next() : null;
    }

    /** The commands that this entity may not have had yet. Having one twice does no harm. */
    List<CoordinatorCommand> dueFor(String id) {
        return running.isEmpty() && waiting.isEmpty()
                ? List.of()
                : Stream.concat(running.stream(), waiting.stream())
                        .map(command -> command.apply(id))
                        .toList();
    }
}
