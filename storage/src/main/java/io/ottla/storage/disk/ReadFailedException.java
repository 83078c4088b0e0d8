package io.ottla.storage.disk;

import java.io.IOException;

/** A read failed. One bad sector does that, so it is not yet a failure of the disk (safety rule R11). */
public final class ReadFailedException extends IOException {
    ReadFailedException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
