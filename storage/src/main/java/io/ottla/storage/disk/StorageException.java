package io.ottla.storage.disk;

import org.jspecify.annotations.Nullable;

/**
 * The disk failed or holds invalid data: the disk failed or holds what it should not. The log cannot be used any more,
 * see {@code LogDirectory.isFailedBy}.
 */
public class StorageException extends RuntimeException {
    /** Tells which file, at which position, and what was expected. */
    public StorageException(String message) {
        super(message);
    }

    /** Tells which file, at which position, and what was expected. */
    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
