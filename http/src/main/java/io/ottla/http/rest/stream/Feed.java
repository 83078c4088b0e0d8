package io.ottla.http.rest.stream;

import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.RecordSize;
import io.ottla.limits.ByteMeters;
import io.ottla.limits.OversizedRecord;
import io.ottla.limits.ReadMemory;
import io.ottla.limits.RecordLimit;
import java.time.Duration;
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
import org.apache.kafka.common.IsolationLevel;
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
    final IsolationLevel isolation;

    private final Map<TopicPartition, Cursor> cursors = new HashMap<>();
    private final Optional<byte[]> key;
    private final Optional<String> followedTopic;
    private final long openedNanos = System.nanoTime();
    private final ReaderPool pool;
    private final Deque<ConsumerRecord<byte[], byte[]>> buffer = new ArrayDeque<>();
    private final ReadMemory.Account memory;
    private long bytes;
    /** The bytes of other keys since the last take. */
    private long skipped;

    /** The bytes of the large records in the buffer, and of those that were taken and may not have been sent. */
    private long largeBytes;

    private long largeBytesTaken;

    /** What the account stands for. */
    private long counted;

    private boolean lacksMemory;
    private boolean parked;
    private boolean finished;
    private boolean closed;
    private @Nullable RuntimeException failure;
    private @Nullable Runnable listener;

    Feed(ReaderPool pool, String principal, Collection<Cursor> cursors, Selection selection) {
        this.pool = pool;
        this.principal = principal;
        this.isolation = selection.isolation();
        this.memory = pool.settings().readMemory().account(principal);
        cursors.forEach(cursor -> this.cursors.put(cursor.partition(), cursor));
        this.key = selection.key();
        this.followedTopic = selection.followedTopic();
    }

    /** The cursors; for the reader that has the feed. */
    Map<TopicPartition, Cursor> cursors() {
        return cursors;
    }

    /** Adds a cursor at the start of each new partition, and tells whether there was one; for the reader that has the feed. */
    boolean followNewPartitions(RecordReader reader) {
        int before = cursors.size();
        followedTopic.ifPresent(topic -> {
            // A count from before the stream may be that of a deleted topic with the same name.
            int count = reader.partitionCount(topic, Duration.ofNanos(System.nanoTime() - openedNanos));
            for (int number = before; number < count; number++) {
                TopicPartition partition = new TopicPartition(topic, number);
                cursors.put(partition, new Cursor(partition, 0, Long.MAX_VALUE));
            }
        });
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

    /** Takes a record, or does not because it is full. A record that is too large to read may have the key, so it is taken. */
    boolean offer(ConsumerRecord<byte[], byte[]> record) {
        boolean wanted = key.isEmpty() || Arrays.equals(key.get(), record.key()) || record instanceof OversizedRecord;
        long size = RecordSize.total(record);
        Runnable told;
        synchronized (this) {
            holdLarge();
            if (closed) {
                return true;
            }
            if (isFull() || (wanted && size > RecordLimit.LARGE_BYTES && !reserve(size))) {
                return false;
            }
            if (wanted) {
                largeBytes += size > RecordLimit.LARGE_BYTES ? size : 0;
                told = buffer.isEmpty() ? listener : null;
                buffer.add(record);
                count(size);
            } else {
                boolean wasDue = skipped >= MAX_SKIPPED_BYTES / 2;
                skipped += RecordSize.payload(record);
                told = !wasDue && skipped >= MAX_SKIPPED_BYTES / 2 ? listener : null;
            }
        }
        if (told != null) {
            told.run();
        }
        return true;
    }

    private boolean isFull() {
        return bytes >= pool.bytesEach() || skipped >= MAX_SKIPPED_BYTES;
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
        Runnable told;
        synchronized (this) {
            finished = true;
            told = listener;
        }
        if (told != null) {
            told.run();
        }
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

    /** @param skippedBytes of the records with other keys that the reader has passed meanwhile */
    record Taken(List<ConsumerRecord<byte[], byte[]>> records, long skippedBytes) {}

    /** Up to so many bytes of records, at least one if there is one; empty if there is none. */
    Taken take(long maxBytes) {
        List<ConsumerRecord<byte[], byte[]>> taken = new ArrayList<>();
        boolean hungry;
        long passed;
        synchronized (this) {
            passed = skipped;
            skipped = 0;
            largeBytes -= largeBytesTaken;
            largeBytesTaken = 0;
            holdLarge();
            long takenBytes = 0;
            while (!buffer.isEmpty() && takenBytes < maxBytes) {
                ConsumerRecord<byte[], byte[]> record = buffer.remove();
                long size = RecordSize.total(record);
                takenBytes += size;
                largeBytesTaken += size > RecordLimit.LARGE_BYTES ? size : 0;
                taken.add(record);
            }
            count(-takenBytes);
            boolean room = bytes <= pool.bytesEach() / 2;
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
        return new Taken(taken, passed);
    }

    /** Charges what was read to the principal's quota. Returns how long the records must wait, in ms. */
    long charge(Taken taken) {
        long size = taken.skippedBytes()
                + taken.records().stream().mapToLong(RecordSize::payload).sum();
        return size == 0 ? 0 : pool.settings().meters().charge(ByteMeters.Direction.READ, principal, CLIENT_ID, size);
    }

    /** Whether everything was taken and nothing follows. */
    synchronized boolean isExhausted() {
        return finished && buffer.isEmpty();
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
        bytes += more;
        pool.buffered(more);
    }
}
