package io.ottla.registry.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps the registry within its share of the heap, because every node holds all of it, also after a restart (safety rule X1). Its last
 * quarter is a reserve, of which a principal takes at most as much as stays free (X3). Thread-safe.
 */
public final class RegistryRoom {
    private static final long RESERVE_FROM = SchemaMemory.STORED_BYTES / 4 * 3;

    /** What each has taken of the reserve through this node. The reserve bounds it. */
    private final Map<String, Long> taken = new HashMap<>();

    private RegistryImage counted = RegistryImage.EMPTY;
    private long bytes;

    /**
     * Lets a decision pass if there is room for what it adds.
     *
     * @throws Refused with 42209
     */
    public synchronized <T> Decision<T> require(String principal, RegistryImage image, Decision<T> decision) {
        long added = SchemaMemory.added(image, decision.entries());
        if (added <= 0) {
            return decision;
        }
        long after = bytes(image) + added;
        if (after <= RESERVE_FROM) {
            taken.clear();
        } else if (taken.getOrDefault(principal, 0L) + added <= SchemaMemory.STORED_BYTES - after) {
            taken.merge(principal, added, Long::sum);
        } else {
            throw Refused.tooLarge(
                    "The registry is full: its schemas and settings may take " + (SchemaMemory.STORED_BYTES >> 20)
                            + " MiB, and you have your share of the rest. Delete versions permanently, or raise the heap in OTTLA_HEAP_OPTS.");
        }
        return decision;
    }

    /** Whether the reserve is in use. */
    public synchronized boolean isShort(RegistryImage image) {
        return bytes(image) > RESERVE_FROM;
    }

    /** The subjects that take most room, with their sizes. */
    public static List<String> largest(RegistryImage image) {
        return image
                .all()
                .collect(Collectors.groupingBy(SchemaVersion::subject, Collectors.summingLong(SchemaMemory::stored)))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<SubjectName, Long>comparingByValue().reversed())
                .limit(5)
                .map(subject -> subject.getKey() + " (" + (subject.getValue() >> 10) + " KiB)")
                .toList();
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take as long as counting them.
    private long bytes(RegistryImage image) {
        if (image != counted) {
            counted = image;
            bytes = SchemaMemory.stored(image);
        }
        return bytes;
    }
}
