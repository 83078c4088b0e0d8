package io.ottla.tier.store;

import io.ottla.actors.reply.Stages;
import io.ottla.storage.disk.StorageException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Words the failures of work on the store for operators. */
public final class Reasons {
    private static final Logger LOG = LoggerFactory.getLogger(Reasons.class);

    private Reasons() {}

    /** The cause in one line. A failure that neither the store nor a disk explains is also logged with its stack. */
    public static String of(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        boolean expected = cause instanceof IOException || cause instanceof StorageException;
        if (!expected) {
            LOG.error("work on tiered storage has failed unexpectedly", cause);
        }
        return expected && cause.getMessage() != null && !(cause instanceof FileSystemException)
                ? cause.getMessage()
                : cause.toString();
    }
}
