package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A reference-counted open file. It is closed when its last user, which may be the handle cache, releases it. Any thread. */
public final class OpenFile {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFile.class);

    private final FileChannel channel;
    private final boolean readOnly;
    private final FileSync sync;
    private final AtomicInteger references;
    private volatile boolean used = true;
    private volatile boolean unforced;
    private int idleSweeps;

    OpenFile(FileChannel channel, boolean readOnly, FileSync sync, int references) {
        this.readOnly = readOnly;
        this.sync = sync;
        this.channel = channel;
        this.references = new AtomicInteger(references);
    }

    public FileChannel channel() {
        return channel;
    }

    /** The system's own channel, which {@code sendfile} needs. No {@link DiskWatch} sees its calls. */
    public FileChannel systemChannel() {
        return WatchedChannel.unwatched(channel);
    }

    boolean isReadOnly() {
        return readOnly;
    }

    /** Marks the file as having unflushed writes. */
    public void written() {
        unforced = true;
    }

    /** Whether the file has writes since its last fsync. If it were closed now, their write-back error might never be reported. */
    boolean isUnforced() {
        return unforced;
    }

    /** Blocks until the disk has everything written so far. After one failure, every call fails. */
    public void force() throws IOException {
        unforced = false;
        sync.force(channel);
    }

    /** Counts how often in a row the file was found unused. One thread. */
    int idleSweeps() {
        idleSweeps = used ? 0 : idleSweeps + 1;
        return idleSweeps;
    }

    /** Adds a user, unless the file is closed or being closed. */
    boolean tryRetain() {
        if (references.getAndUpdate(count -> count > 0 ? count + 1 : count) <= 0) {
            return false;
        }
        used = true;
        return systemChannel().isOpen();
    }

    public void release() {
        int left = references.decrementAndGet();
        if (left < 0) {
            throw new IllegalStateException("file released once more than it was retained");
        }
        if (left == 0) {
            close();
        }
    }

    /** Clears the used flag, and returns whether it was set. */
    boolean clearUsed() {
        boolean was = used;
        used = false;
        return was;
    }

    private void close() {
        try {
            channel.close();
        } catch (IOException failure) {
            LOG.warn("closing a file failed; its written data is not affected", failure);
        }
    }
}
