package io.ottla.multinode.oracle;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An input topic.
 *
 * @param letter begins the names in its values
 */
record Input(String topic, char letter, Need need, Set<Trait> traits) {
    enum Trait {
        /** It has deletions, and no null keys. */
        TABLE,
        /** No consumer group reads it. The store has the name of the topic. */
        GLOBAL,
        /** Some values cannot be deserialized. */
        UNREADABLE,
        /** Some records are later than {@link Phases#TIGHT_GRACE}. */
        LATE,
        /** A key changes at most once in a phase. */
        SLOW,
        /** Its first backlog races with the table that it looks up, and their timestamps decide. */
        SYNCHRONIZED
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public String toString() {
        return traits.stream()
                .sorted()
                .map(trait -> " " + trait.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("", letter + "[" + need.partitions(), "]"));
    }
}
