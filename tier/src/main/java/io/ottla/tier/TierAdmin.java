package io.ottla.tier;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.TierCache;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreTraffic;
import io.ottla.tier.work.Lane;
import io.ottla.tier.work.WorkStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** What operators see of a node's tiered storage, and what they do with it. No method blocks. A stage that fails names the cause. */
public final class TierAdmin {
    private final TierNode node;

    TierAdmin(TierNode node) {
        this.node = node;
    }

    /** How this node's work stands. */
    public WorkStatus status() {
        return node.worker.status();
    }

    /** This node's requests to the store so far. */
    public List<StoreTraffic.Count> traffic() {
        return node.gate.traffic().counts();
    }

    /** The figures of this node's cache. */
    public TierCache.Usage cache() {
        return node.reader.cache().usage();
    }

    /** Work that waits for the store. */
    public interface Work<T> {
        /** Does the work. The keys are this cluster's. */
        T run(ObjectStore store, Keys keys) throws IOException;
    }

    /** Runs work on the store, once that is found to be the cluster's. Callers bound how much they ask for at once. */
    public <T> CompletionStage<T> onStore(Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        node.lanes.execute(Lane.ADMIN, () -> {
            try {
                result.complete(
                        work.run(node.binding.forChanges(Priority.READ_AHEAD).store(), node.binding.keys()));
            } catch (IOException | RuntimeException failure) {
                result.completeExceptionally(new IOException(Reasons.of(failure), failure));
            }
        });
        return result;
    }

    /** Compares a partition's pointer with its objects; with {@code records} it also reads and verifies all records. */
    public CompletionStage<PartitionCheck> check(TopicIdPartition id, boolean records) {
        return onStore((store, keys) -> PartitionCheck.run(store, keys, id, () -> pointer(id), records));
    }

    private TierPointer pointer(TopicIdPartition id) {
        return node.host.image().tiers().topic(id.topicId()).pointer(id.partition());
    }

    /** The folders of this cluster that belong to no topic that it knows or has deleted. Nothing deletes them. */
    public CompletionStage<List<String>> unknownFolders() {
        return onStore((store, keys) -> {
            List<String> unknown = new ArrayList<>();
            for (String name : store.folders(keys.clusterId())) {
                Optional<String> folder =
                        Keys.topicId(name).filter(id -> !isKnown(id)).map(keys::topic);
                if (folder.isPresent() && !Purge.isMarked(store, folder.get())) {
                    unknown.add(folder.get());
                }
            }
            return unknown;
        });
    }

    private boolean isKnown(Uuid topicId) {
        TiersImage tiers = node.host.image().tiers();
        return tiers.topics().containsKey(topicId) || tiers.tombstones().containsKey(topicId);
    }

    /** The ids of the clusters that have a folder in the store. */
    public CompletionStage<List<String>> clusters() {
        return onStore((store, keys) -> new Restorer(store).clusters());
    }

    /** What a restore from this cluster would bring back of the wanted topics. */
    public CompletionStage<List<FoundTopic>> find(String clusterId, Predicate<String> wanted) {
        return onStore((store, keys) -> new Restorer(store).topics(new Keys(clusterId), wanted));
    }

    /** Creates a topic from what was found. No record is copied. */
    public CompletionStage<AlterTiers.Result> restore(FoundTopic topic, boolean takeOver) {
        return ask(topic.restore(takeOver));
    }

    /** The best manifest of one of this cluster's partitions. It is ahead if its version is above the pointer's. */
    public CompletionStage<FoundPartition> findInPlace(TopicIdPartition id) {
        return onStore((store, keys) -> new Restorer(store).partition(keys.partition(id), id.partition()));
    }

    /** Moves a partition's pointer to a manifest that is ahead of it. The partition gets a new leader epoch. */
    public CompletionStage<AlterTiers.Result> adopt(TopicIdPartition id, FoundPartition found) {
        return ask(new TierChange.Adopt(
                id.topicId(), id.partition(), pointer(id).version(), found.pointer(), found.highestEpoch()));
    }

    private CompletionStage<AlterTiers.Result> ask(TierChange change) {
        return node.host.ask(List.of(change)).thenApply(results -> results.get(0));
    }
}
