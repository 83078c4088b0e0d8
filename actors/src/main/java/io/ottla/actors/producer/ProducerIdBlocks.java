package io.ottla.actors.producer;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.controller.state.AfterRecovery;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes blocks of producer ids from the controller and hands them out one by one. Thread-safe. */
public final class ProducerIdBlocks implements ProducerIds {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<CompletionStage<Controller.ProducerIdsAllocated>> allocation;
    private final LongSupplier firstUnallocated;
    private @Nullable CompletionStage<@Nullable Void> refill;
    private long next;
    private long end;

    /** Ids for this broker's clients. {@code firstUnallocated} gives the next block's start, as the node's metadata has it. */
    public ProducerIdBlocks(int brokerId, ControllerClient controller, LongSupplier firstUnallocated) {
        this(() -> controller.allocateProducerIds(brokerId, TIMEOUT), firstUnallocated);
    }

    ProducerIdBlocks(
            Supplier<CompletionStage<Controller.ProducerIdsAllocated>> allocation, LongSupplier firstUnallocated) {
        this.allocation = allocation;
        this.firstUnallocated = firstUnallocated;
    }

    @Override
    public synchronized CompletionStage<Long> next() {
        // The controller skips ids when the metadata has gone back. A block from before may have been handed out
        // already.
        if (next < end && firstUnallocated.getAsLong() - end < AfterRecovery.PRODUCER_IDS) {
            return CompletableFuture.completedFuture(next++);
        }
        CompletionStage<@Nullable Void> running = refill;
        // An answer that comes at once is taken before its stage is stored here.
        if (running == null || running.toCompletableFuture().isDone()) {
            running = allocation.get().handle(this::refilled);
            refill = running;
        }
        return running.thenCompose(done -> next());
    }

    private synchronized @Nullable Void refilled(Controller.ProducerIdsAllocated block, @Nullable Throwable failure) {
        refill = null;
        if (failure != null) {
            throw new java.util.concurrent.CompletionException(failure);
        }
        next = block.first();
        end = block.first() + block.count();
        return null;
    }
}
