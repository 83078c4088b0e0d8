package io.ottla.storage;

import io.ottla.storage.disk.StorageException;

/** A reader needs what was in a {@link Hole}. The disk works, and the node's warnings name the log. */
public final class DamagedLogException extends StorageException {
    private static final long serialVersionUID = 1;

    DamagedLogException(Hole hole) {
        super(hole.describe());
    }
}
