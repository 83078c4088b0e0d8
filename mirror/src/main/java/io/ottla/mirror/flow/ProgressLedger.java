package io.ottla.mirror.flow;

import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.progress.ProgressNote;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides how each transaction of a stream stores its progress: as progress records, which MirrorMaker reads, or in the
 * {@link ProgressNote}. It assumes that each transaction commits, so it must be dropped after one has failed.
 */
final class ProgressLedger {
    static final long RECORD_INTERVAL_MS = 10_000;

    private final TopicRules rules;
    private final boolean usesNotes;
    private final Map<TopicPartition, Stored> records = new HashMap<>();
    private final Map<TopicPartition, PartitionProgress> noted = new HashMap<>();
    private final Map<Long, ProgressNote.Step> steps = new HashMap<>();
    private long dueMs = Long.MIN_VALUE;

    private record Stored(long id, PartitionProgress progress) {}

    /** What one transaction writes. */
    record Entry(Map<TopicPartition, PartitionProgress> records, ProgressNote note) {}

    /** {@code inherited} are the steps of other partitions in the note that this stream overwrites. Their owners may need them. */
    ProgressLedger(TopicRules rules, boolean usesNotes, Map<Long, ProgressNote.Step> inherited) {
        this.rules = rules;
        this.usesNotes = usesNotes;
        steps.putAll(inherited);
    }

    /** Whether some progress is only in the note. */
    boolean hasNoted() {
        return !noted.isEmpty();
    }

    boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    /** With {@code asRecords}, or once in each interval, all progress becomes records. */
    Entry add(Map<TopicPartition, PartitionProgress> reached, boolean asRecords, long nowMs) {
        Map<TopicPartition, PartitionProgress> full = new HashMap<>();
        if (asRecords || !usesNotes || isDue(nowMs)) {
            full.putAll(noted);
            full.putAll(reached);
            dueMs = nowMs + RECORD_INTERVAL_MS;
        } else {
            reached.forEach((partition, progress) -> {
                if (!note(partition, progress)) {
                    full.put(partition, progress);
                }
            });
        }
        if (usesNotes) {
            full.forEach(this::store);
        }
        return new Entry(full, new ProgressNote(Map.copyOf(steps)));
    }

    private boolean note(TopicPartition partition, PartitionProgress progress) {
        Stored stored = records.get(partition);
        if (stored == null || (steps.size() >= ProgressNote.MAX_STEPS && !noted.containsKey(partition))) {
            return false;
        }
        Optional<ProgressNote.Step> step = ProgressNote.Step.between(stored.progress(), progress);
        if (step.isPresent()) {
            steps.put(stored.id(), step.get());
            noted.put(partition, progress);
        }
        return step.isPresent();
    }

    private void store(TopicPartition partition, PartitionProgress progress) {
        long id = ProgressNote.id(rules.progressKey(partition), progress.value());
        Stored replaced = records.put(partition, new Stored(id, progress));
        if (replaced != null) {
            steps.remove(replaced.id());
        }
        noted.remove(partition);
    }
}
