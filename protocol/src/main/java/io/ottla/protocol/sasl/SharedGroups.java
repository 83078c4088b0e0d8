package io.ottla.protocol.sasl;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Lets all logins with the same groups hold one set (safety rule X1). A token may list 30 KB of them, which is ten times what a connection
 * counts with. A set is forgotten with its last login. Thread-safe.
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
        IN_USE.put(groups, new WeakReference<>(groups));
        return groups;
    }
}
