package io.ottla.server.cli.apply.state;

import java.util.List;

/**
 * The items that an export lists, or that a plan may delete.
 *
 * @param prefixes the empty one covers everything, also what belongs to the whole cluster
 */
public record Scope(List<String> prefixes) {
    /** Covers nothing. */
    public static final Scope NONE = new Scope(List.of());

    /** Covers everything. */
    public static final Scope ALL = new Scope(List.of(""));

    /** Whether it covers an item with this {@link Key#scopedName}. */
    public boolean covers(String name) {
        return prefixes.stream().anyMatch(name::startsWith);
    }

    /** Whether it covers nothing. */
    public boolean isEmpty() {
        return prefixes.isEmpty();
    }
}
