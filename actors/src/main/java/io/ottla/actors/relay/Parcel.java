package io.ottla.actors.relay;

import io.ottla.actors.relay.state.Pointer;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.disk.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** One object while it is put together. It waits for the disks. For one thread. */
final class Parcel {
    private final Pointer.ObjectName name;
    private final RelayStore store;
    private final int fullBytes;
    private final List<byte[]> parts = new ArrayList<>();
    private int bytes;

    /** The records in {@code [first, next)} of one log. */
    record Part(long first, long next, Pointer pointer) {}

    Parcel(Pointer.ObjectName name, RelayStore store, int fullBytes) {
        this.name = name;
        this.store = store;
        this.fullBytes = fullBytes;
    }

    String name() {
        return name.text();
    }

    List<byte[]> parts() {
        return parts;
    }

    boolean isFull() {
        return bytes >= fullBytes;
    }

    /** Adds the log's batches from this offset on, as far as one segment and the object go. Empty if the log cannot serve them. */
    Optional<Part> add(LogView log, long offset) {
        byte[] read;
        try {
            read = read(log, offset);
        } catch (StorageException damaged) {
            // The follower's direct fetch meets the same failure, and reports it.
            return Optional.empty();
        }
        int whole = 0;
        long next = offset;
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(read)).batches()) {
            whole += batch.sizeInBytes();
            next = batch.nextOffset();
        }
        if (next <= offset) {
            return Optional.empty();
        }
        byte[] clear = whole == read.length ? read : Arrays.copyOf(read, whole);
        Optional<byte[]> sealed = store.seal(name(), bytes, clear);
        byte[] part = sealed.orElse(clear);
        Pointer pointer =
                new Pointer(name, bytes, part.length, Pointer.checksumOf(part, 0, part.length), sealed.isPresent());
        parts.add(part);
        bytes += part.length;
        return Optional.of(new Part(offset, next, pointer));
    }

    private byte[] read(LogView log, long offset) {
        int room = fullBytes - bytes;
        if (offset < log.localStartOffset()
                || !(log.read(offset, room, log.logEndOffset(), true) instanceof ReadResult.Read read)) {
            return new byte[0];
        }
        LogSlice slice = read.slice();
        try {
            // As in a direct fetch, older records are checked. A follower would keep a wrong offset for good.
            if (slice.isCold() || slice.endsBeforeLog()) {
                log.readAhead(offset, room, log.logEndOffset(), false);
            }
            byte[] copy = new byte[slice.length()];
            slice.copyTo(ByteBuffer.wrap(copy));
            return slice.isOutdated() ? new byte[0] : copy;
        } finally {
            slice.release();
        }
    }
}
