package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileHandle;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.producer.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The aborted transactions whose marker lies in one segment; most segments have none, and no file then.
 *
 * <pre>
 * .txnindex: version=0 (2) | producer id (8) | first offset (8) | last offset (8) | last stable offset (8)
 * </pre>
 *
 * Written by one thread; a reader reads as many entries as its view knows.
 */
public final class TransactionIndex {
    public static final int ENTRY_BYTES = 34;

    private final Disk disk;
    private final FileHandle file;
    private int count;
    private boolean fileExists;

    /** The expected checksum, against which readers check the file. Null until it is first computed from the file. */
    private volatile @Nullable Known known;

    /** The sum of the checksums of the first {@code entries} entries. */
    private record Known(int entries, long checksum) {
        static final Known EMPTY = new Known(0, 0);
    }

    TransactionIndex(FileHandles handles, Path path, long fileBytes) {
        this.disk = handles.disk();
        this.file = new FileHandle(handles, path);
        this.fileExists = fileBytes >= 0;
        this.count = fileExists ? Math.toIntExact(fileBytes / ENTRY_BYTES) : 0;
        this.known = count == 0 ? Known.EMPTY : null;
    }

    public Path path() {
        return file.path();
    }

    public int count() {
        return count;
    }

    public void append(AbortedTransaction transaction) throws IOException {
        if (!fileExists) {
            disk.open(file.path(), Disk.Mode.CREATE).close();
            fileExists = true;
        }
        ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES)
                .putShort((short) 0)
                .putLong(transaction.producerId())
                .putLong(transaction.firstOffset())
                .putLong(transaction.lastOffset())
                .putLong(transaction.lastStableOffset())
                .flip();
        OpenFile open = file.acquireToWrite();
        try {
            Io.writeFully(open.channel(), bytes, (long) count * ENTRY_BYTES);
        } finally {
            open.release();
        }
        count++;
        Known before = known;
        known = before == null ? null : new Known(count, before.checksum + checksumOf(bytes));
    }

    /** The checksum of the entries as they were written or first read. Negative if they cannot be read. */
    public long checksum() throws IOException {
        Known now = known;
        if (now == null) {
            long checksum = Io.tryReadStart(disk, file.path(), count * ENTRY_BYTES)
                    .map(TransactionIndex::checksumOf)
                    .orElse(-1L);
            now = new Known(count, checksum);
            known = now;
        }
        return now.checksum;
    }

    /** The sum of the checksums of all entries in the buffer. */
    public static long checksumOf(ByteBuffer entries) {
        CRC32C crc = new CRC32C();
        long sum = 0;
        for (int at = 0; at + ENTRY_BYTES <= entries.limit(); at += ENTRY_BYTES) {
            crc.reset();
            crc.update(entries.array(), entries.arrayOffset() + at, ENTRY_BYTES);
            sum += crc.getValue();
        }
        return sum;
    }

    public void truncateTo(int entries) throws IOException {
        if (entries == count) {
            return;
        }
        OpenFile open = file.acquireToWrite();
        try {
            open.channel().truncate((long) entries * ENTRY_BYTES);
        } finally {
            open.release();
        }
        count = entries;
        known = count == 0 ? Known.EMPTY : null;
    }

    /** Leaves only the transactions whose marker lies below this offset. */
    void truncateToOffsetsBelow(long offset) throws IOException {
        long kept = read(count).orElse(List.of()).stream()
                .filter(transaction -> transaction.lastOffset() < offset)
                .count();
        truncateTo((int) kept);
    }

    /** The first {@code entries} entries; empty if the file was deleted. Throws if the file no longer has its expected checksum. */
    public Optional<List<AbortedTransaction>> read(int entries) throws IOException {
        if (entries == 0) {
            return Optional.of(List.of());
        }
        Optional<OpenFile> open = file.tryAcquire();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        Known expected = Objects.requireNonNullElse(known, Known.EMPTY);
        ByteBuffer bytes = ByteBuffer.allocate(Math.max(entries, expected.entries) * ENTRY_BYTES);
        try {
            Io.readFully(open.get().channel(), bytes, 0);
        } finally {
            open.get().release();
        }
        if (checksumOf(bytes.slice(0, expected.entries * ENTRY_BYTES)) != expected.checksum) {
            throw new IOException(file.path() + " has changed since it was written");
        }
        return Optional.of(parse(bytes.slice(0, entries * ENTRY_BYTES)));
    }

    /** Whether the file can be read, and has the checksum that it had. Any thread. */
    public boolean isUnchanged() throws IOException {
        Known expected = Objects.requireNonNullElse(known, Known.EMPTY);
        return Io.tryReadStart(disk, file.path(), expected.entries * ENTRY_BYTES)
                .filter(bytes -> checksumOf(bytes) == expected.checksum)
                .isPresent();
    }

    /** The first {@code entries} entries, read by the file's name; empty if it is missing, short or unreadable. */
    Optional<List<AbortedTransaction>> stored(int entries) throws IOException {
        return Io.tryReadStart(disk, file.path(), entries * ENTRY_BYTES).map(TransactionIndex::parse);
    }

    public static List<AbortedTransaction> parse(ByteBuffer bytes) {
        List<AbortedTransaction> transactions = new ArrayList<>();
        while (bytes.remaining() >= ENTRY_BYTES) {
            bytes.getShort();
            transactions.add(
                    new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        return transactions;
    }

    void moveAside(String suffix) throws IOException {
        file.moveAside(suffix);
    }

    void markGone() {
        file.markGone();
    }

    void evict() {
        file.evict();
    }
}
