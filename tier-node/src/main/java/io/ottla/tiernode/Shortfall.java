package io.ottla.tiernode;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.work.BackupSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tells where a store has less than its cluster had put there, as an unfinished copy has (safety rule T14).
 *
 * @param saved where the store's records of partition n once ended at index n, by the topics' folders
 * @param accepted whether the operator gives up what is missing
 */
record Shortfall(Map<String, List<Long>> saved, boolean accepted) {
    static final String REMEDY = ". Complete the copy of the store, or add --accept-loss to go on without";

    static Shortfall of(Map<String, StatePart.Tiered> state, boolean accepted) {
        Map<String, List<Long>> ends = new HashMap<>();
        state.forEach((folder, topic) -> ends.put(folder, topic.ends()));
        return new Shortfall(ends, accepted);
    }

    static Shortfall of(String folder, Tombstone tombstone, boolean accepted) {
        int partitions = tombstone.pointers().keySet().stream()
                .mapToInt(number -> number + 1)
                .max()
                .orElse(0);
        return new Shortfall(
                Map.of(
                        folder,
                        IntStream.range(0, partitions)
                                .mapToObj(number -> tombstone
                                        .pointers()
                                        .getOrDefault(number, TierPointer.NONE)
                                        .end())
                                .toList()),
                accepted);
    }

    /** For work that has no saved state to compare with. */
    static Shortfall withoutState(boolean accepted) {
        return new Shortfall(Map.of(), accepted);
    }

    /** Whether the topic may be created. The job gets what it would lack. */
    boolean allows(Job job, FoundTopic topic) {
        List<Long> ends = saved.getOrDefault(topic.folder(), List.of());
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

    void tellOfKey(Job job, String kind, String name, BackupSettings backup) {
        String lack = "it is left out, because it is encrypted and this node has "
                + (backup.key().isEmpty() ? "no " : "another ") + BackupSettings.KEY;
        if (accepted) {
            job.skip(kind, name, lack);
        } else {
            job.fail(
                    kind,
                    name,
                    lack + ". Give every broker the lost cluster's key, or add --accept-loss to go on without");
        }
    }

    void tell(Job job, String kind, String name, String lack) {
        if (accepted) {
            job.note(kind, name, lack);
        } else {
            job.fail(kind, name, lack + REMEDY);
        }
    }
}
