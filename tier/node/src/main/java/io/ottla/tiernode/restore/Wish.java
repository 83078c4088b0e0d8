package io.ottla.tiernode.restore;

import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Steps;
import java.util.Optional;

/**
 * What the operator has asked of a restore.
 *
 * @param topic the only topic that is restored
 * @param allOffsets whether applications whose state is lost get their offsets too
 * @param acceptsLoss whether to go on without what the store once had
 */
public record Wish(Optional<String> topic, boolean takeOver, boolean allOffsets, boolean acceptsLoss) {
    boolean includes(String name) {
        return topic.map(name::equals).orElse(true);
    }

    /** Tells that the store has less than its cluster had put there, as an unfinished copy has (safety rule T14). */
    void tellOfLack(Steps steps, String kind, String name, String lack) {
        if (acceptsLoss) {
            steps.note(kind, name, lack);
        } else {
            steps.fail(kind, name, lack + ". Complete the copy of the store, or add --accept-loss to go on without");
        }
    }

    void tellOfKey(Steps steps, String kind, String name, BackupSettings backup) {
        String lack = "it is left out, because it is encrypted and this node has "
                + (backup.key().isEmpty() ? "no " : "another ") + BackupSettings.KEY;
        if (acceptsLoss) {
            steps.skip(kind, name, lack);
        } else {
            steps.fail(
                    kind,
                    name,
                    lack + ". Give every broker the lost cluster's key, there or in " + BackupSettings.FORMER_KEYS
                            + ", or add --accept-loss to go on without");
        }
    }
}
