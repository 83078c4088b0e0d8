package io.ottla.storage;

import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Hole;

/** A read needs records that were in a {@link Hole}. The disk has not failed, and the node's warnings already name the log. */
public final class DamagedLogException extends StorageException {
    private static final long serialVersionUID = 1;

    DamagedLogException(Hole hole) {
        super(hole.describe());
    }
}
