package io.ottla.storage.append;

/** The source of an append to a leader, which determines the checks that apply. */
public enum AppendOrigin {
    /** A produce request: everything is checked. */
    CLIENT,
    /** As {@link #CLIENT}, by a producer whose transactions are of version 2 (KIP-890): in a partition that does not know it, it begins with sequence number 0. */
    TRANSACTION_2_CLIENT,
    /** A group or transaction coordinator of this cluster: control batches are welcome, sequences are not checked. */
    COORDINATOR,
    /**
     * A transaction coordinator that ends a transaction of version 2 (KIP-890, KIP-1228): as above, and the marker's epoch must be above
     * that of the transaction, so that a late marker of the transaction before does not end this one.
     */
    NEXT_EPOCH_MARKER;

    /** Whether it is a produce request. */
    public boolean isClient() {
        return this == CLIENT || this == TRANSACTION_2_CLIENT;
    }
}
