package io.ottla.web.endpoint;

import akka.util.ByteString;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.Allowance;
import io.ottla.limits.heap.HeapShare;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Bounds what the large JSON bodies with records become, all together, before they are parsed (safety rule X1). Thread-safe. */
public final class RecordTrees {
    /** For all ports of the process. */
    public static final RecordTrees OF_NODE = new RecordTrees(HeapShare.PRODUCED_JSON.bytes());

    /** An object may be a record, which also has a result and an answer. */
    private static final int VALUES_PER_OBJECT = 4;

    /** A smaller tree does not count, so large bodies cannot keep ordinary ones out. */
    private static final int FREE_VALUES = 4_096;

    private final int mostValues;
    private final Allowance trees;

    RecordTrees(long bytes) {
        mostValues = (int) Math.min(Integer.MAX_VALUE, bytes / JsonValues.VALUE_BYTES);
        trees = new Allowance(HeapShare.PRODUCED_JSON, bytes);
    }

    /**
     * Runs work that parses this body. The body counts until the work's stage completes.
     *
     * @return fails with an {@link HttpError}: 413 if the body can never fit, and 503 if it does not fit now
     */
    public <T> CompletionStage<T> parsing(ByteString body, Supplier<CompletionStage<T>> work) {
        // An object takes at least two bytes.
        long count = body.size() * (long) VALUES_PER_OBJECT / 2 <= FREE_VALUES
                ? 0
                : JsonValues.count(body, VALUES_PER_OBJECT);
        if (count <= FREE_VALUES) {
            return work.get();
        }
        if (count > mostValues || !trees.tryTake(count * JsonValues.VALUE_BYTES)) {
            LimitRefusals.DECODED_SIZE.add();
            return CompletableFuture.failedFuture(
                    count > mostValues
                            ? HttpError.of(
                                    413,
                                    "The JSON has too many values for this node; send fewer at once, or raise the heap in OTTLA_HEAP_OPTS")
                            : HttpError.of(503, "This node is parsing too much JSON; nothing was sent, so retry"));
        }
        return CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> trees.giveBack(count * JsonValues.VALUE_BYTES));
    }
}
