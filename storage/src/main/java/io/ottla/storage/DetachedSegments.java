package io.ottla.storage;

import io.ottla.storage.producer.AbortedTransaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A folder of segments that belong to no log: the records that were loaded from tiered storage. Any thread. */
public final class DetachedSegments {
    private static final String SUFFIX = ".loaded";
    private static final int MAX_OPEN_FILES = 256;

    private final Path directory;
    private final FileHandles handles;
    private final AtomicLong created = new AtomicLong();

    /** Touches no file. */
    public DetachedSegments(Disk disk, Path directory) {
        this.directory = directory;
        this.handles = new FileHandles(disk, MAX_OPEN_FILES, PageCache.ofThisMachine());
    }

    /** Creates the folder, and deletes the segments of an earlier process. Other files stay. */
    public void clear() throws IOException {
        handles.disk().createDirectories(directory);
        for (DirectoryEntry entry : handles.disk().list(directory)) {
            if (entry.name().endsWith(SUFFIX)) {
                handles.disk().delete(directory.resolve(entry.name()));
            }
        }
    }

    /** Fills the file of a new segment. */
    public interface Source {
        /** Writes whole batches. */
        void writeTo(OutputStream file) throws IOException;
    }

    /**
     * Makes a segment with the records of {@code [firstOffset, nextOffset)}. After a failure no file is left.
     *
     * @param aborted the aborted transactions with records in that range
     */
    public DetachedSegment create(long firstOffset, long nextOffset, List<AbortedTransaction> aborted, Source source)
            throws IOException {
        String suffix = "." + created.incrementAndGet() + SUFFIX;
        Segment segment = new Segment(handles, directory, firstOffset, suffix, Map.of(), 0);
        // Somebody may have deleted the folder.
        handles.disk().createDirectories(directory);
        try (FileChannel channel = handles.disk().open(segment.log().path(), Disk.Mode.CREATE)) {
            source.writeTo(into(channel));
            return new DetachedSegment(handles.disk(), segment, channel, nextOffset, aborted);
        } catch (IOException | RuntimeException failure) {
            try {
                handles.disk().delete(segment.log().path());
            } catch (IOException another) {
                failure.addSuppressed(another);
            }
            throw failure;
        }
    }

    private static OutputStream into(FileChannel channel) {
        return new OutputStream() {
            private long position;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                Io.writeFully(channel, ByteBuffer.wrap(bytes, offset, length), position);
                position += length;
            }
        };
    }
}
