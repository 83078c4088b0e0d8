package io.ottla.multinode.twin;

/** The four producers of a run. */
enum Writer {
    PLAIN,
    IDEMPOTENT,
    /** Its batches add their partitions to the transaction, and each transaction has its own epoch (KIP-890). */
    TRANSACTIONAL,
    /** A client before Kafka 4.0: it adds partitions by a request and keeps its epoch. */
    OLD_TRANSACTIONAL;

    boolean isTransactional() {
        return this == TRANSACTIONAL || this == OLD_TRANSACTIONAL;
    }

    /** The version of Produce nearest to this one that such a client sends. */
    int produceVersion(int wanted) {
        return switch (this) {
            case PLAIN, IDEMPOTENT -> wanted;
            case TRANSACTIONAL -> Math.max(wanted, 12);
            case OLD_TRANSACTIONAL -> Math.min(wanted, 11);
        };
    }
}
