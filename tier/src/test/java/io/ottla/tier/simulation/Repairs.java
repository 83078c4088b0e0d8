package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T17_REPAIRS_LIST_ONLY_COMMITTED_RECORDS;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.PartitionRepair;
import io.ottla.tier.restore.RepairPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Plans repairs on copies of the bucket that have lost their manifests, and compares them with what is committed. */
final class Repairs {
    private final World world;
    private final Store store;
    private final Journal journal;

    Repairs(Cluster cluster) {
        this.world = cluster.world;
        this.store = cluster.store;
        this.journal = cluster.journal;
    }

    /** For a partition whose manifest is in its own folder. */
    void check() throws IOException {
        TierPointer pointer = journal.pointer();
        List<Entry> committed = store.entries(pointer);
        Bucket damaged = new Bucket(new TreeMap<>(store.bucket.objects));
        damaged.objects.keySet().removeIf(key -> Keys.manifestStamp(key).isPresent() || key.endsWith(".page"));
        List<Batch> all = List.copyOf(journal.oracle().between(pointer.start(), pointer.end()));

        RepairPlan plan = plan(damaged, pointer, committed);
        check(
                plan instanceof RepairPlan.Rebuild whole
                        && batches(whole, pointer).equals(all),
                plan,
                pointer);
        List<EpochStart> epochs = Indexes.uncached(store.bucket)
                .catalog(pointer.manifest().orElseThrow())
                .manifest()
                .epochs();
        for (Batch batch : all) {
            check(epochAt(((RepairPlan.Rebuild) plan).epochs(), batch) == epochAt(epochs, batch), plan, pointer);
        }

        for (Entry lost : committed) {
            Bucket worse = new Bucket(new TreeMap<>(damaged.objects));
            worse.delete(lost.keys().get((int) (lost.firstOffset() % lost.keys().size())));
            RepairPlan partial = plan(worse, pointer, committed);
            check(
                    partial instanceof RepairPlan.Rebuild some && all.containsAll(batches(some, pointer)),
                    partial,
                    pointer);
        }
    }

    private RepairPlan plan(Bucket bucket, TierPointer pointer, List<Entry> committed) throws IOException {
        PartitionRepair repair = new PartitionRepair(bucket, store.folder(journal.topicId()), false, 0);
        return world.breaks(BrokenRule.A_REPAIR_TAKES_THE_LAST_ROUND)
                ? repair.ofLost(true, List.of(), Long.MAX_VALUE)
                : repair.ofCommitted(
                        pointer,
                        journal.partition().leaderEpoch(),
                        committed.stream()
                                .map(one -> Keys.partitionOf(one.stem()))
                                .toList());
    }

    private List<Batch> batches(RepairPlan.Rebuild plan, TierPointer pointer) throws IOException {
        List<Batch> batches = new ArrayList<>();
        for (Entry entry : plan.chain().entries()) {
            batches.addAll(store.batches(entry));
        }
        batches.removeIf(batch -> batch.base() < pointer.start());
        return batches;
    }

    private static int epochAt(List<EpochStart> epochs, Batch batch) {
        return epochs.stream()
                .filter(start -> start.offset() <= batch.base())
                .mapToInt(EpochStart::epoch)
                .max()
                .orElse(-1);
    }

    private void check(boolean holds, RepairPlan plan, TierPointer pointer) {
        world.check(holds, T17_REPAIRS_LIST_ONLY_COMMITTED_RECORDS, "{} is planned for {}", plan, pointer);
    }
}
