package io.ottla.tier.state;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Decides about the backup's copy of one partition. */
public final class CopyRules {
    /** So many uncopied bytes begin a round at once. */
    public static final long ROUND_BYTES = 128 << 20;

    private static final long SHORTEST_WAIT_MS = 10_000;

    /** Age alone has a table uploaded at most once in so many intervals. */
    private static final int SHORTEST_LIFE = 36;
    /** More than encryption adds to an entry, and to each of its chunks. */
    private static final int OVERHEAD_BYTES = 64;

    private static final int BYTES_PER_OVERHEAD = 1 << 20;

    private static final Pattern REWRITTEN =
            Pattern.compile("(?i).*(connect.*|configs?)-placement|.*connect[-_.]status|mm2-status\\..*");

    private CopyRules() {}

    /** Whether Connect writes this topic anew whenever it starts, so that nobody misses its earlier records. */
    public static boolean isRewrittenAtStart(String topic) {
        return REWRITTEN.matcher(topic).matches();
    }

    /** Why the log does not continue the copy, as after an unclean election. */
    public static Optional<String> divergence(LogView log, TierPointer copy) {
        if (log.logEndOffset() < copy.next()) {
            return Optional.of("the log ends at offset " + log.logEndOffset() + ", and its copy at " + copy.next());
        }
        OptionalInt epoch = log.epochOf(copy.end() - 1);
        return copy.hasRecords()
                        && log.logStartOffset() < copy.end()
                        && copy.lastEpoch() >= 0
                        && epoch.orElse(copy.lastEpoch()) != copy.lastEpoch()
                ? Optional.of("the log has other records than its copy below offset " + copy.end())
                : Optional.empty();
    }

    /** Whether the log still has every tombstone that came within this time (safety rule L12). Half of their retention allows for other clocks. */
    public static boolean hasTombstones(LogConfig config, long withinMs) {
        return withinMs >= 0 && withinMs < config.deleteRetentionMs() / 2;
    }

    /**
     * Whether a compacted log needs a new copy: compaction has removed a third of it, or may have removed anything that was copied long
     * ago. Sizes would not show one key.
     *
     * @param keepMs how long deleted records may stay in the store
     */
    public static boolean hasOutgrown(LogView log, TierTotals copy, long keepMs, long intervalMs, long nowMs) {
        long surplus = copy.bytes()
                - log.sizeInBytes()
                - OVERHEAD_BYTES * (copy.entries() + copy.bytes() / BYTES_PER_OVERHEAD);
        return surplus > log.sizeInBytes() / 2
                || (copy.entries() > 0
                        && log.logStartOffset() < log.activeBaseOffset()
                        && nowMs - copy.oldestMs() > Math.max(keepMs, SHORTEST_LIFE * intervalMs));
    }

    /** How long a change waits for its round. Records are copied before they expire. */
    public static long waitMs(LogConfig config, long intervalMs) {
        return config.isDeleted() && config.retentionMs() >= 0
                ? Math.min(intervalMs, Math.max(SHORTEST_WAIT_MS, config.retentionMs() / 2))
                : intervalMs;
    }
}
