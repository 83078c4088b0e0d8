package io.ottla.actors.access;

import io.ottla.actors.metadata.security.Acls;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Recent ACL lookups, so that a producer's requests do not repeat them. A new lookup replaces the one in its slot. Thread-safe. */
final class RulingCache {
    private static final int SLOTS = 4096;
    private static final int MAX_NAME_LENGTH = 255;
    private static final int GROUP_BYTES = 50;
    private static final int MAX_GROUPS_BYTES = 1_000;

    private volatile @Nullable Rulings current;

    private record Check(Caller caller, Operation operation, Resource resource) {}

    private record Entry(Check check, Optional<Ruling> ruling) {}

    /** All go with their ACLs, so that no slot keeps an earlier version of those in memory. */
    private record Rulings(Acls acls, AtomicReferenceArray<@Nullable Entry> slots) {}

    /** As {@link AclLookup#decide}. */
    @SuppressWarnings("ReferenceEquality") // Every change of the ACLs makes a new object; equals would scan them.
    Optional<Ruling> decide(Acls acls, Caller caller, Operation operation, Resource resource) {
        Rulings rulings = current;
        if (rulings == null || rulings.acls() != acls) {
            rulings = new Rulings(acls, new AtomicReferenceArray<>(SLOTS));
            current = rulings;
        }
        Check check = new Check(caller, operation, resource);
        int slot = Math.floorMod(check.hashCode(), SLOTS);
        Entry known = rulings.slots().get(slot);
        if (known != null && known.check().equals(check)) {
            return known.ruling();
        }
        Optional<Ruling> ruling = new AclLookup(acls, caller).decide(operation, resource);
        if (resource.name().length() <= MAX_NAME_LENGTH && hasFewGroups(caller)) {
            rulings.slots().set(slot, new Entry(check, ruling));
        }
        return ruling;
    }

    /** An entry keeps its caller's groups in memory. */
    private static boolean hasFewGroups(Caller caller) {
        return caller.groups().stream()
                        .flatMap(Set::stream)
                        .mapToInt(name -> name.length() + GROUP_BYTES)
                        .sum()
                <= MAX_GROUPS_BYTES;
    }
}
