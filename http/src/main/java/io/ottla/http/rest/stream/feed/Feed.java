package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.format.SharedRecord;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.limits.records.RecordLimit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A buffer, bounded in bytes, between a stream's reader thread and its client. When it is full, the reader leaves the
 * stream until the client has consumed some records.
 *
 * <pre>
 *   reader --offer--> [ buffer ] --take--> client's connection
 *      ^                                        |
 *      '------------- hungry again <------------'
 * </pre>
 */
final class Feed {
    private static final String CLIENT_ID = "ottla-rest-stream";
    private static final long MEMORY_RETRY_MS = 50;
    /** The reader passes so many bytes of other keys, and then waits until they are charged. */
    private static final long MAX_SKIPPED_BYTES = 1 << 20;

    final String principal;
    final Selection selection;

    private final Map<TopicPartition, Cursor> cursors = new HashMap<>();
    private final ReaderPool pool;
    private final Deque<SharedRecord> buffer = new ArrayDeque<>();
    private final Progress progress = new Progress();
    private final ReadMemory.Account memory;
    private long bytes;
    /** The bytes of other keys since the last take. */
    private long skipped;

    /** The bytes of the large records in the buffer, and of those that were taken and may not have been sent. */
    private long largeBytes;

    private long largeBytesTaken;

    /** What the account stands for. */
    private long counted;

    /** Whether the listener is yet to hear of something. */
    private boolean hasNews;

    private boolean lacksMemory;
    private boolean parked;
    private boolean finished;
    private boolean closed;
    private @Nullable RuntimeException failure;
    private @Nullable Runnable listener;

    Feed(ReaderPool pool, String principal, Collection<Cursor> cursors, Selection selection) {
        this.pool = pool;
        this.principal = principal;
        this.selection = selection;
        this.memory = pool.settings().readMemory().account(principal);
        cursors.forEach(cursor -> this.cursors.put(cursor.partition(), cursor));
    }

    /** The cursors; for the reader that has the feed. */
    Collection<Cursor> cursors() {
        return cursors.values();
    }

    @Nullable
    Cursor cursor(TopicPartition partition) {
        return cursors.get(partition);
    }

    /** Adds a cursor at the start of each new partition, and tells whether there was one; for the reader that has the feed. */
    boolean followNewPartitions(int count) {
        int before = cursors.size();
        for (int number = before; number < count && selection.extent() == Selection.Extent.TOPIC; number++) {
            TopicPartition partition = new TopicPartition(selection.topic(), number);
            cursors.put(partition, new Cursor(partition, 0, Long.MAX_VALUE));
        }
        return cursors.size() > before;
    }

    /** Whether every cursor has come to its end; for the reader that has the feed. */
    boolean isDone() {
        return cursors.values().stream().allMatch(Cursor::isDone);
    }

    /** Whether the node has memory for a large record of this size. It stays reserved until the next offer or take. */
    synchronized boolean reserve(long recordBytes) {
        lacksMemory = closed || !memory.tryHold(ReadMemory.COPIES * (largeBytes + recordBytes));
        counted = lacksMemory ? counted : Math.max(counted, largeBytes + recordBytes);
        return !lacksMemory;
    }

    /** Takes what the cursor wants of a run, and advances the cursor. False if the feed is full. The reader calls {@link #wake} later. */
    synchronized boolean offer(Cursor cursor, Run run) {
        long to = Math.min(run.to(), cursor.end());
        if (closed || to <= cursor.next()) {
            return true;
        }
        holdLarge();
        if (progress.hasGap()) {
            return false;
        }
        progress.raiseEpoch(cursor, run.epoch());
        long before = bytes;
        boolean fits = addAll(cursor, run.records());
        pool.buffered(bytes - before);
        if (fits) {
            cursor.advanceTo(to);
        }
        progress.reached(cursor, buffer.peekLast());
        return fits;
    }

    /** The leader has the records before the cursor. False while a gap waits, which the client must get with its earlier epoch. */
    synchronized boolean confirm(Cursor cursor) {
        if (!progress.hasGap()) {
            progress.raiseEpoch(cursor, cursor.leaderEpoch());
        }
        return !progress.hasGap();
    }

    /** Whether the buffer gets what is written as soon as it is fetched. */
    synchronized void setAtEnd(boolean atEnd) {
        progress.setAtEnd(atEnd, System.currentTimeMillis());
    }

    synchronized void watch(ReaderPool.Tombstones tombstones) {
        progress.watch(tombstones);
    }

    /** Call it before a run is offered that was fetched late. */
    synchronized void fetchedLate(Cursor cursor) {
        progress.fetchedLate(cursor, System.currentTimeMillis());
        hasNews |= progress.hasGap();
    }

    private boolean addAll(Cursor cursor, List<SharedRecord> records) {
        long maxBytes = pool.bytesEach();
        for (SharedRecord shared : records) {
            if (cursor.wants(shared.record().offset())) {
                if (bytes >= maxBytes || skipped >= MAX_SKIPPED_BYTES || !add(shared)) {
                    return false;
                }
                cursor.advanceTo(shared.record().offset() + 1);
            }
        }
        return true;
    }

    /** A record that is too large to read may have the key, so it is taken. False if the node has no memory for it. */
    private boolean add(SharedRecord shared) {
        ConsumerRecord<byte[], byte[]> record = shared.record();
        Optional<byte[]> key = selection.key();
        if (key.isPresent() && !Arrays.equals(key.get(), record.key()) && !(record instanceof OversizedRecord)) {
            skipped += RecordSize.payload(record);
            hasNews |= skipped >= MAX_SKIPPED_BYTES / 2;
            return true;
        }
        if (shared.bytes() > RecordLimit.LARGE_BYTES) {
            if (!reserve(shared.bytes())) {
                return false;
            }
            largeBytes += shared.bytes();
        }
        hasNews |= buffer.isEmpty();
        buffer.add(shared);
        bytes += shared.bytes();
        return true;
    }

    /** The log has nothing where the cursor stands. The client is told, and the cursor goes on at this offset. */
    void move(Cursor cursor, long offset) {
        synchronized (this) {
            progress.move(cursor, offset);
            hasNews |= progress.hasGap();
        }
        wake();
    }

    /** Tells the listener if there is something new to take. */
    void wake() {
        Runnable told;
        synchronized (this) {
            told = hasNews ? listener : null;
            hasNews = false;
        }
        if (told != null) {
            told.run();
        }
    }

    private boolean isFull() {
        return bytes >= pool.bytesEach() || skipped >= MAX_SKIPPED_BYTES || progress.hasGap();
    }

    /** No reader has the feed from now on, until there is room. False if there is room now. */
    synchronized boolean park() {
        parked = !closed && isFull();
        return parked;
    }

    /** Waits for room; false if there is none after this time. */
    synchronized boolean awaitRoom(long millis) throws InterruptedException {
        if (lacksMemory) {
            lacksMemory = false;
            TimeUnit.MILLISECONDS.timedWait(this, MEMORY_RETRY_MS);
            return false;
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!closed && isFull()) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (leftMillis <= 0) {
                return false;
            }
            wait(leftMillis);
        }
        return true;
    }

    /** Nothing follows what is in the buffer. */
    void finish() {
        synchronized (this) {
            finished = true;
            hasNews = true;
        }
        wake();
    }

    /** Nothing follows what is in the buffer, although there are more records. The client must not take that for the end. */
    void fail(RuntimeException cause) {
        synchronized (this) {
            failure = cause;
        }
        finish();
    }

    /** Why the feed ended early, if it did. */
    synchronized Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Whom to tell of the first record in an empty buffer and of the end. Called by any thread. */
    synchronized void listen(Runnable whenSomethingCame) {
        listener = whenSomethingCame;
    }

    /** @param chargedBytes the payload of the records, and of those with other keys that the reader has passed meanwhile */
    record Taken(Batch batch, long chargedBytes) {}

    /**
     * Up to so many bytes of records, at least one if there is one.
     *
     * @param extraBytes counted for each record
     */
    Taken take(long maxBytes, long extraBytes) {
        Taken taken;
        boolean hungry;
        synchronized (this) {
            largeBytes -= largeBytesTaken;
            largeBytesTaken = 0;
            holdLarge();
            taken = remove(maxBytes, extraBytes);
            boolean room = bytes <= pool.bytesEach() / 2 && !progress.hasGap();
            hungry = parked && room && !closed;
            if (hungry) {
                parked = false;
            }
            if (room) {
                notifyAll();
            }
        }
        if (hungry) {
            pool.feed(this);
        }
        return taken;
    }

    private Taken remove(long maxBytes, long extraBytes) {
        List<SharedRecord> records = new ArrayList<>();
        long takenBytes = 0;
        long charged = skipped;
        skipped = 0;
        while (!buffer.isEmpty() && takenBytes + extraBytes * records.size() < maxBytes) {
            SharedRecord shared = buffer.remove();
            takenBytes += shared.bytes();
            largeBytesTaken += shared.bytes() > RecordLimit.LARGE_BYTES ? shared.bytes() : 0;
            charged += RecordSize.payload(shared.record());
            records.add(shared);
        }
        count(-takenBytes);
        return new Taken(progress.take(records, buffer.isEmpty()), charged);
    }

    /** Charges what was read to the principal's quota. Returns how long the records must wait, in ms. */
    long charge(Taken taken) {
        return taken.chargedBytes() == 0
                ? 0
                : pool.settings()
                        .meters()
                        .charge(ByteMeters.Direction.READ, principal, CLIENT_ID, taken.chargedBytes());
    }

    /** Whether everything was taken and nothing follows. */
    synchronized boolean isExhausted() {
        return finished && buffer.isEmpty() && progress.isEmpty();
    }

    /** The client is gone. */
    synchronized void close() {
        closed = true;
        parked = false;
        buffer.clear();
        count(-bytes);
        largeBytes = 0;
        largeBytesTaken = 0;
        holdLarge();
        notifyAll();
    }

    /** Gives back what was only reserved. Streams of small records never touch the node's account. */
    private void holdLarge() {
        if (counted != largeBytes) {
            counted = largeBytes;
            memory.set(ReadMemory.COPIES * largeBytes);
        }
    }

    private void count(long more) {
        if (more != 0) {
            bytes += more;
            pool.buffered(more);
        }
    }
}
