package io.ottla.storage;

import io.ottla.storage.segment.OffsetAndTimestamp;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the records of one partition in tiered storage, from the log start up to the first local segment. No method waits for the store. */
public interface RemoteLog {
    /**
     * Returns the records like {@link LogView#read} if they are loaded, and otherwise begins to load them.
     *
     * @param localStart where the local log begins, and reading ahead ends
     */
    ReadResult read(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch, long localStart);

    /** The first record whose timestamp is at or past this one. Records from {@code localStart} on may be left out. */
    CompletionStage<Optional<OffsetAndTimestamp>> offsetForTimestamp(long timestampMs, long localStart);

    /** The first record with the largest timestamp, unless that is below {@code leastMs}. */
    CompletionStage<Optional<OffsetAndTimestamp>> maxTimestamp(long leastMs, long localStart);
}
