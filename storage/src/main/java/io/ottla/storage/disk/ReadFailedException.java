package io.ottla.storage.disk;

import java.io.IOException;

/** A read failed. A single bad sector can cause that, so it does not prove a disk failure (safety rule R11). */
public final class ReadFailedException extends IOException {
    ReadFailedException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
