package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** A channel whose calls a {@link DiskWatch} tracks. Only positional reads and writes are tracked, because logs use no others. */
final class WatchedChannel extends FileChannel {
    private final FileChannel channel;
    private final Path file;
    private final WatchedDisk disk;
    private final DiskWatch watch;

    WatchedChannel(FileChannel channel, Path file, WatchedDisk disk) {
        this.channel = channel;
        this.file = file;
        this.disk = disk;
        this.watch = disk.watch();
    }

    /** Returns the underlying system channel, or the argument if it is not watched. */
    static FileChannel unwatched(FileChannel channel) {
        return channel instanceof WatchedChannel watched ? watched.channel : channel;
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        int place = watch.begin("reading", file);
        try {
            return channel.read(into, position);
        } finally {
            watch.end(place);
        }
    }

    @Override
    public int write(ByteBuffer bytes, long position) throws IOException {
        int place = watch.begin("writing", file);
        try {
            return channel.write(bytes, position);
        } finally {
            watch.end(place);
        }
    }

    @Override
    public long size() throws IOException {
        return watch.ifAwaited("measuring", file, channel::size);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        watch.ifAwaited("truncating", file, () -> channel.truncate(size));
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        try {
            watch.force(file, () -> channel.force(metaData));
        } catch (IOException failure) {
            FailedForce.mark(disk, file, failure);
            throw failure;
        }
    }

    @Override
    protected void implCloseChannel() throws IOException {
        channel.close();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return channel.read(into);
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        return channel.read(into, offset, length);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return channel.write(bytes);
    }

    @Override
    public long write(ByteBuffer[] bytes, int offset, int length) throws IOException {
        return channel.write(bytes, offset, length);
    }

    @Override
    public long position() throws IOException {
        return channel.position();
    }

    @Override
    public FileChannel position(long position) throws IOException {
        channel.position(position);
        return this;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return channel.transferTo(position, count, target);
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        return channel.transferFrom(source, position, count);
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        return channel.map(mode, position, size);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return channel.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return channel.tryLock(position, size, shared);
    }
}
