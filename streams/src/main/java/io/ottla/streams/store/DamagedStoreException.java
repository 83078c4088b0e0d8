package io.ottla.streams.store;

import org.apache.kafka.streams.errors.ProcessorStateException;
import org.jspecify.annotations.Nullable;

/** The files of a store are corrupt or of an unknown layout. The store must be deleted and restored from its changelog. */
public final class DamagedStoreException extends ProcessorStateException {
    DamagedStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
