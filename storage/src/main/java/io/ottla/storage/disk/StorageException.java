package io.ottla.storage.disk;

import org.jspecify.annotations.Nullable;

/** The disk has failed or holds invalid data. The log can no longer be used; see {@code LogDirectory.isFailedBy}. */
public class StorageException extends RuntimeException {
    /** The message should name the file, the position, and what was expected. */
    public StorageException(String message) {
        super(message);
    }

    /** The message should name the file, the position, and what was expected. */
    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
