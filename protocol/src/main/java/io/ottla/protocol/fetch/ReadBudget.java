package io.ottla.protocol.fetch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * How much one response may still carry. The first partition that has records returns at least one whole batch, however
 * large (KIP-74), so that a consumer with small limits is never stuck. Of one response, by one thread.
 */
public final class ReadBudget {
    private final int maxBytes;
    private long spentBytes;
    private List<CompletableFuture<Boolean>> loads = List.of();
    private long loadingBytes;

    /** A budget of so many bytes. */
    public ReadBudget(int maxBytes) {
        this.maxBytes = Math.max(0, maxBytes);
    }

    /** How much a partition that wants up to {@code maxBytes} may read. */
    int grant(int maxBytes) {
        return Math.min(bytesLeft(), Math.max(0, maxBytes));
    }

    /** The most that such a partition could ever read. */
    int largestGrant(int maxBytes) {
        return Math.min(this.maxBytes, Math.max(0, maxBytes));
    }

    /** About so many bytes are being read ahead for this response. */
    void loads(CompletableFuture<Boolean> ended, long bytes) {
        loads = loads.isEmpty() ? new ArrayList<>() : loads;
        loads.add(ended);
        loadingBytes += bytes;
    }

    /** The newest read ahead, if those that were begun for this response would fill it. */
    @Nullable
    CompletableFuture<Boolean> loadInTheWay() {
        return loads.isEmpty() || loadingBytes < bytesLeft() ? null : loads.get(loads.size() - 1);
    }

    /** Completes when all that was read ahead for this response has been read; empty if nothing was. */
    public Optional<CompletionStage<?>> loaded() {
        return loads.isEmpty()
                ? Optional.empty()
                : Optional.of(CompletableFuture.allOf(loads.toArray(CompletableFuture<?>[]::new)));
    }

    /** Whether the next records may be one batch larger than what is granted. */
    boolean firstBatchDue() {
        return spentBytes == 0;
    }

    /** Whether nothing more can be read. */
    boolean isSpent() {
        return bytesLeft() == 0 && !firstBatchDue();
    }

    /** Takes what was read off the budget. */
    void spend(int bytes) {
        spentBytes += bytes;
    }

    /** Gives back what was read, and will not be in the response. */
    void giveBack(int bytes) {
        spentBytes -= bytes;
    }

    private int bytesLeft() {
        return (int) Math.max(0, maxBytes - spentBytes);
    }
}
