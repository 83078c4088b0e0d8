package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * Runs the fsyncs of one file and remembers a failure. Linux reports a write-back error once, so a later or concurrent fsync would succeed although
 * data is lost. Thread-safe.
 */
final class FileSync {
    private @Nullable IOException failure;

    synchronized void force(FileChannel channel) throws IOException {
        if (failure != null) {
            throw new IOException("an earlier fsync of the file failed", failure);
        }
        try {
            channel.force(true);
        } catch (IOException failed) {
            if (!(failed instanceof ClosedChannelException)) {
                failure = failed;
            }
            throw failed;
        }
    }
}
