package io.ottla.mirror.flow;

/** The size of the next transaction. It follows the rate at which the target takes records, so that none times out. */
final class TransactionBudget {
    private static final long FIRST_BYTES = 512 << 10;
    private static final long MIN_BYTES = 16 << 10;
    private static final long MAX_BYTES = 32 << 20;
    private static final long MAX_GOAL_MS = 4_000;

    private final long goalMs;
    private long bytes = FIRST_BYTES;

    TransactionBudget(long transactionTimeoutMs) {
        goalMs = Math.min(MAX_GOAL_MS, transactionTimeoutMs / 6);
    }

    long bytes() {
        return bytes;
    }

    /** It at most doubles, because a quota lets the first megabytes pass at full speed. */
    void took(long writtenBytes, long ms) {
        long fitting = writtenBytes * goalMs / Math.max(1, ms);
        long next = ms > goalMs ? Math.min(bytes, fitting) : Math.max(bytes, Math.min(fitting, 2 * writtenBytes));
        bytes = Math.max(MIN_BYTES, Math.min(MAX_BYTES, next));
    }
}
