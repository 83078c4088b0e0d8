package io.ottla.protocol.sasl;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/**
 * Lets all logins with the same groups hold one set, and all sets one copy of a name (safety rule X1). A token may list hundreds of
 * groups, which take many times what a connection counts with. A set is forgotten with its last login. Thread-safe.
 */
final class SharedGroups {
    private static final Map<Set<String>, WeakReference<Set<String>>> IN_USE = new WeakHashMap<>();

    private SharedGroups() {}

    static synchronized Set<String> of(Set<String> groups) {
        WeakReference<Set<String>> known = IN_USE.get(groups);
        Set<String> shared = known == null ? null : known.get();
        if (shared != null) {
            return shared;
        }
        Set<String> first = groups.stream().map(String::intern).collect(Collectors.toUnmodifiableSet());
        IN_USE.put(first, new WeakReference<>(first));
        return first;
    }
}
