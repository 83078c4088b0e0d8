package io.ottla.storage.disk;

import java.io.IOException;

/** An fsync failed. The state of the unflushed data is unknown, so it counts as lost (safety rule R7). */
public final class ForceFailedException extends StorageException {
    public ForceFailedException(String message, IOException cause) {
        super(message, cause);
    }
}
