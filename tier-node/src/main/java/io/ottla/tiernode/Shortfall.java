package io.ottla.tiernode;

import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells where a store has less than its cluster had put there, as an unfinished copy has (safety rule T14).
 *
 * @param saved the tiered topics of the saved state, by their folders
 * @param accepted whether the operator gives up what is missing
 */
record Shortfall(Map<String, StatePart.Tiered> saved, boolean accepted) {
    static final String REMEDY = ". Complete the copy of the store, or add --accept-loss to go on without";

    /** For work that has no saved state to compare with. */
    static Shortfall withoutState(boolean accepted) {
        return new Shortfall(Map.of(), accepted);
    }

    /** Whether the topic may be created. The job gets what it would lack. */
    boolean allows(Job job, FoundTopic topic) {
        List<Long> ends = Optional.ofNullable(saved.get(topic.folder()))
                .map(StatePart.Tiered::ends)
                .orElse(List.of());
        boolean whole = true;
        for (int number = 0; number < Math.max(ends.size(), topic.partitions().size()); number++) {
            Optional<String> lack = lack(topic, number, number < ends.size() ? ends.get(number) : 0);
            if (lack.isPresent()) {
                tell(job, "partition", topic.name() + "-" + number, lack.get());
                whole = false;
            }
        }
        return whole || accepted;
    }

    /** A leader gives every tiered partition a manifest at once, also an empty one. */
    private static Optional<String> lack(FoundTopic topic, int number, long savedEnd) {
        Optional<FoundPartition> found = topic.partitions().stream()
                .skip(number)
                .findFirst()
                .filter(one -> one.manifest().isPresent());
        if (found.isEmpty()) {
            return Optional.of("the store has nothing of it, so its offsets would begin at 0 again");
        }
        long end = found.get().pointer().next();
        return end < savedEnd
                ? Optional.of("the store lacks the offsets " + end + " to " + (savedEnd - 1) + ", which it once had")
                : Optional.empty();
    }

    void tell(Job job, String kind, String name, String lack) {
        if (accepted) {
            job.note(kind, name, lack);
        } else {
            job.fail(kind, name, lack + REMEDY);
        }
    }
}
