package io.ottla.protocol.net.memory;

import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The request memory of a port, split so that one class of requests never waits for another.
 *
 * @param control small requests other than Produce; a pending Produce may depend on them
 * @param ordinary other requests up to {@link #ORDINARY_BYTES}
 * @param medium requests up to {@link #MEDIUM_BYTES}
 * @param large longer requests
 * @param prefixes the first bytes of incomplete requests that have no reservation yet
 * @param leftovers bytes of disconnected clients that are still to be served
 */
public record RequestBudgets(
        RequestMemory control,
        RequestMemory ordinary,
        RequestMemory medium,
        RequestMemory large,
        RequestMemory prefixes,
        RequestMemory leftovers) {
    public static final int SMALL_BYTES = 64 * 1024;

    /** Twice a producer's default {@code max.request.size}. */
    public static final int ORDINARY_BYTES = 2 * 1024 * 1024;

    public static final int MEDIUM_BYTES = 16 * 1024 * 1024;

    /** Budgets that add up to twice {@code ordinaryBytes} plus {@code largeBytes}. */
    public static RequestBudgets of(long ordinaryBytes, long largeBytes) {
        return new RequestBudgets(
                new RequestMemory(ordinaryBytes / 8),
                new RequestMemory(ordinaryBytes),
                new RequestMemory(ordinaryBytes / 2),
                new RequestMemory(largeBytes),
                new RequestMemory(ordinaryBytes / 8),
                new RequestMemory(ordinaryBytes / 4));
    }

    /** The budget in which a request reserves its length. */
    public RequestMemory forRequest(short apiKey, int length) {
        if (length <= SMALL_BYTES && apiKey != ApiKeys.PRODUCE.id) {
            return control;
        }
        if (length <= ORDINARY_BYTES) {
            return ordinary;
        }
        return length <= MEDIUM_BYTES ? medium : large;
    }

    /** The bytes held in all budgets. */
    public long heldBytes() {
        return Stream.of(control, ordinary, medium, large, prefixes, leftovers)
                .mapToLong(RequestMemory::heldBytes)
                .sum();
    }
}
