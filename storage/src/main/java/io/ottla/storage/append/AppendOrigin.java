package io.ottla.storage.append;

/** The source of an append to a leader, which determines the checks that apply. */
public enum AppendOrigin {
    /** A produce request: everything is checked. */
    CLIENT,
    /** A produce request under transaction version 2 (KIP-890). A producer that is new to the partition must start at sequence 0. */
    TRANSACTION_2_CLIENT,
    /** A group or transaction coordinator of this cluster: control batches are allowed, and sequence numbers are not checked. */
    COORDINATOR,
    /**
     * A coordinator that ends a transaction of version 2 (KIP-890, KIP-1228). The checks of {@link #COORDINATOR} apply. The marker's epoch
     * also must be above the open transaction's, so that a late marker of the previous transaction cannot end this one.
     */
    NEXT_EPOCH_MARKER;

    /** Whether it is a produce request. */
    public boolean isClient() {
        return this == CLIENT || this == TRANSACTION_2_CLIENT;
    }
}
