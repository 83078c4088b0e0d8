package io.ottla.coordinators.group.state.streams;

import java.util.Collection;
import java.util.stream.Collectors;

/** Something that a member should know about its group. */
public record StreamsStatus(Kind kind, String detail) {
    private static final int NAMES_SHOWN = 5;

    /** The kinds, with their codes in a response. */
    public enum Kind {
        STALE_TOPOLOGY(0),
        MISSING_SOURCE_TOPICS(1),
        INCORRECTLY_PARTITIONED_TOPICS(2),
        MISSING_INTERNAL_TOPICS(3),
        SHUTDOWN_APPLICATION(4),
        ASSIGNMENT_DELAYED(5),
        MISSING_CLIENT_TAGS(6);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Whether it keeps the whole group from being ready. */
        public boolean blocksGroup() {
            return this == MISSING_SOURCE_TOPICS
                    || this == INCORRECTLY_PARTITIONED_TOPICS
                    || this == MISSING_INTERNAL_TOPICS;
        }

        /** Its code in a response. */
        public byte code() {
            return (byte) code;
        }
    }

    /** The first few of these, and how many more there are. */
    public static String some(Collection<String> names) {
        String first = names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN ? first + " and " + (names.size() - NAMES_SHOWN) + " more" : first;
    }
}
