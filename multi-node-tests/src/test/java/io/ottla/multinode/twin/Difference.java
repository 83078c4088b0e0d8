package io.ottla.multinode.twin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The brokers answered differently, or one did not answer or did not reach the state that was awaited. */
final class Difference extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int SHOWN_LINES = 6;

    Difference(String message) {
        super(message);
    }

    Difference(String message, Throwable cause) {
        super(message, cause);
    }

    /** Throws unless both have the same lines in the same order. The message shows the first lines that only one has. */
    static void check(String what, List<String> kafka, List<String> ottla) {
        if (!kafka.equals(ottla)) {
            throw new Difference(what + " differs" + only("Kafka", kafka, ottla) + only("Ottla", ottla, kafka));
        }
    }

    private static String only(String broker, List<String> lines, List<String> others) {
        Set<String> common = new HashSet<>(others);
        return "\n  " + broker + " (" + lines.size() + " lines)"
                + lines.stream()
                        .filter(line -> !common.contains(line))
                        .limit(SHOWN_LINES)
                        .map(line -> "\n    " + line)
                        .collect(Collectors.joining());
    }
}
