package io.ottla.server.cli.apply.cluster;

import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Scope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Reads and changes the items of one kind. It notes the failures of single items in the {@link Remarks}. Blocks. */
interface Section {
    /**
     * The cluster's side of the wanted items, and the items in the scope. It may return others too.
     * A value that means the same as the wanted one has the wanted spelling.
     */
    List<Item> read(Map<String, Item> wanted, Scope scope);

    /** The items in the scope, without what a new cluster would give them anyway. */
    default List<Item> export(Scope scope) {
        return read(Map.of(), scope);
    }

    /** Makes the changes of one step. A dry run checks them, and notes their losses. */
    void change(List<Change> changes, boolean dryRun);

    /** The elements in lists that one request can carry. */
    static <T> List<List<T>> batches(Collection<T> all, int size) {
        return all.stream().gather(Gatherers.windowFixed(size)).toList();
    }

    /** Asks about several elements at a time, where each needs requests of its own. */
    static <T, R> List<R> concurrently(Collection<T> all, Function<T, R> question) {
        return all.stream().gather(Gatherers.mapConcurrent(8, question)).toList();
    }
}
