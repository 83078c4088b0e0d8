package io.ottla.storage;

import io.ottla.storage.disk.StorageException;

/** A reader has met damaged or unreadable batches that are no known {@code Hole} yet. Their segment should be checked. */
public final class SuspectBatchException extends StorageException {
    private static final long serialVersionUID = 1;

    private final long offset;

    SuspectBatchException(StorageException failure, long offset) {
        super(String.valueOf(failure.getMessage()), failure.getCause());
        this.offset = offset;
    }

    /** An offset in that segment. */
    public long offset() {
        return offset;
    }
}
