package io.ottla.tier;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.TierCache;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreTraffic;
import io.ottla.tier.work.Lane;
import io.ottla.tier.work.WorkStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;

/** What operators see of a node's tiered storage, and what they do with it. No method blocks. A stage that fails names the cause. */
public final class TierAdmin {
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(30);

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

    /** Why this node's reads from the store fail, by partition. A failure counts until a read succeeds, or for 30 s. */
    public Map<TopicIdPartition, String> failingReads() {
        return node.reader.failures();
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

    /** Runs work on the store, once that is found to be the cluster's. Two pieces of work run at once; callers ask for no more. */
    public <T> CompletionStage<T> onStore(Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        node.lanes.execute(Lane.ADMIN, () -> {
            try {
                result.complete(
                        work.run(node.binding.forChanges(Priority.OPERATOR).store(), node.binding.keys()));
            } catch (IOException | RuntimeException | Error failure) {
                result.completeExceptionally(new IOException(Reasons.of(failure), failure));
            }
        });
        return result;
    }

    /** Has this node's leaders seal and copy what they have now; those of one topic, if one is named. */
    public void flush(Optional<String> topic) {
        node.host.after(0, () -> node.worker.flush(topic));
    }

    /** How often a replica of this node has asked the store for its state at the store's end. */
    public long rebuilds() {
        return node.rebuilds.sum();
    }

    /** How many of those questions have failed. */
    public long failedRebuilds() {
        return node.failedRebuilds.sum();
    }

    /** Asks the controller for a change. Nothing repeats an operator's request, so it waits longer than a leader's. */
    public CompletionStage<AlterTiers.Result> ask(TierChange change) {
        return node.host.ask(List.of(change), CONTROLLER_TIMEOUT).thenApply(results -> results.get(0));
    }
}
