package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open file shared by its users: closed when the last of them, the handle cache among them, has released it. Any thread. */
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

    /** Something was written through this file. */
    public void written() {
        unforced = true;
    }

    /** Whether something was written since the file was last forced. Closed now, it could lose that without anybody being told. */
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

    /** Whether it was used since this was last asked. */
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
