package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A record of {@code __share_group_state} with what a write has changed, from level 4. The updates after a snapshot have the slots 0, 1
 * and so on in their keys. So compaction keeps them, until those after the next snapshot replace them.
 *
 * @param change the new state with only its new batches; empty where a deletion clears the slot
 */
public record StateUpdate(SharePartitionId id, int slot, Optional<StoredState> change) implements CoordinatorRecord {
    /** The most updates after one snapshot. */
    public static final int SLOTS = 200;

    @Override
    public String entityId() {
        return id.key();
    }

    /** The later state without the batches that the earlier one has too. */
    static StoredState between(StoredState before, StoredState after) {
        List<StateBatch> old = before.batches();
        List<StateBatch> changed = new ArrayList<>();
        int index = 0;
        for (StateBatch batch : after.batches()) {
            while (index < old.size() && old.get(index).first() < batch.first()) {
                index++;
            }
            if (index == old.size() || !old.get(index).equals(batch)) {
                changed.add(batch);
            }
        }
        return after.with(changed);
    }

    /** The state after a change. A changed batch replaces every batch that it overlaps. */
    static StoredState apply(StoredState before, StoredState change) {
        List<StateBatch> changed = change.batches();
        List<StateBatch> all = new ArrayList<>(before.batches().size() + changed.size());
        int index = 0;
        for (StateBatch old : before.batches()) {
            while (index < changed.size() && changed.get(index).last() < old.first()) {
                all.add(changed.get(index++));
            }
            boolean replaced = index < changed.size() && changed.get(index).first() <= old.last();
            if (!replaced && old.first() >= change.startOffset()) {
                all.add(old);
            }
        }
        all.addAll(changed.subList(index, changed.size()));
        return change.with(all);
    }
}
