package io.ottla.web.health;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What needs an operator on a node that serves all the same. The health endpoint, the metrics and the console show it.
 *
 * @param counts how many warnings stand, for every kind that the node knows; the worst kind first
 * @param oldest a few of each kind, the oldest first
 */
public record NodeWarnings(Map<String, Integer> counts, List<Entry> oldest) {
    /** Of a node that reports none. */
    public static final NodeWarnings NONE = new NodeWarnings(Map.of(), List.of());

    /**
     * One warning.
     *
     * @param kind what fails, such as {@code compaction}
     * @param subject what is affected: a partition, a log directory, a node
     * @param topic the topic, if the subject is a partition
     * @param reason why, in one line
     * @param sinceMs when it began, in epoch milliseconds
     */
    public record Entry(
            String kind, String subject, @Nullable String topic, String reason, long sinceMs) {}
}
