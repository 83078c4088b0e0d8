package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T14_RESTORES_ARE_WHOLE;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/** Restores from the bucket as it is at this moment, and compares the result with what is committed. */
final class Restores {
    private final World world;
    private final Store store;
    private final Journal journal;
    private final Repairs repairs;

    Restores(Cluster cluster) {
        this.world = cluster.world;
        this.store = cluster.store;
        this.journal = cluster.journal;
        this.repairs = new Repairs(cluster);
    }

    void check() {
        try {
            List<FoundTopic> topics = new Restorer(seenBucket()).topics(store.keys, name -> true);
            for (FoundTopic topic : topics) {
                Uuid id =
                        Uuid.fromString(topic.folder().substring(topic.folder().indexOf('/') + 1));
                world.check(
                        journal.image().tiers().topics().containsKey(id)
                                || journal.image().tiers().tombstones().containsKey(id),
                        T14_RESTORES_ARE_WHOLE,
                        "the deleted topic {} is restored",
                        id);
            }
            if (isRestorable()) {
                String folder = store.keys.topic(journal.topicId());
                topics.stream()
                        .filter(topic -> topic.folder().equals(folder))
                        .forEach(topic -> world.check(
                                topic.incomplete().isEmpty(),
                                T14_RESTORES_ARE_WHOLE,
                                "the restore refuses {}",
                                topic.incomplete()));
                compare(topics.stream()
                        .filter(topic -> topic.folder().equals(folder))
                        .map(topic -> topic.partitions().get(0).pointer())
                        .findFirst()
                        .orElse(TierPointer.NONE));
                repairs.check();
            }
        } catch (IOException failure) {
            world.check(false, T14_RESTORES_ARE_WHOLE, "the restore fails: {}", failure.getMessage());
        }
    }

    /** After a restore, the manifest is the earlier cluster's until the first round. */
    boolean isRestorable() {
        TierPointer pointer = journal.pointer();
        return pointer.hasRecords()
                && pointer.cut().isEmpty()
                && !journal.storeIsNewer
                && pointer.manifest().orElseThrow().key().startsWith(store.folder(journal.topicId()));
    }

    /** The change that gives a new cluster the topic. */
    TierChange.Restore change(boolean takeOver) {
        try {
            String folder = store.keys.topic(journal.topicId());
            return new Restorer(store.bucket)
                    .topics(store.keys, name -> true).stream()
                            .filter(topic -> topic.folder().equals(folder))
                            .findFirst()
                            .orElseThrow()
                            .restore(takeOver);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Bucket seenBucket() {
        if (!world.breaks(BrokenRule.A_RESTORE_TAKES_THE_OLDEST_MANIFEST)
                || journal.topic().isEmpty()) {
            return store.bucket;
        }
        Bucket older = new Bucket(new TreeMap<>(store.bucket.objects));
        older.keys(Keys.manifests(store.folder(journal.topicId()))).stream()
                .skip(1)
                .forEach(older::delete);
        return older;
    }

    /** A round that is not committed may have applied retention already. */
    private void compare(TierPointer found) throws IOException {
        TierPointer committed = journal.pointer();
        boolean same = found.manifest().equals(committed.manifest());
        world.check(
                found.end() >= committed.end() && (!same || found.start() <= committed.start()),
                T14_RESTORES_ARE_WHOLE,
                "{} is restored for {}",
                found,
                committed);
        long from = Math.max(found.start(), committed.start());
        List<Batch> restored = new ArrayList<>();
        for (Entry entry : store.entries(found)) {
            restored.addAll(store.batches(entry));
        }
        restored.removeIf(batch -> batch.base() < from || batch.base() >= committed.end());
        world.check(
                restored.equals(List.copyOf(journal.oracle().between(from, committed.end()))),
                T14_RESTORES_ARE_WHOLE,
                "{} holds {}",
                found,
                restored);
        world.seen.add(World.Event.RESTORE);
    }
}
