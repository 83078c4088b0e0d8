package io.ottla.http.rest.stream.feed;

import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.SharedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The streams of one topic in the {@link LivePoller}, and its newest records. Only {@link #covers} is for other threads. */
final class TailTopic {
    /** A partition is read for so long after its last stream has left, because streams that were full or cut come back. */
    private static final long LINGER_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * After streams were woken, the next ones wait this long for each of them. A write to a socket costs far more than a record in
     * it, so many streams get their records in fewer writes.
     */
    private static final long PAUSE_NANOS_EACH = 200_000;

    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(2).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    final String name;
    final Uuid id;

    private final ReaderPool pool;
    private final RecordReader reader;
    private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();
    private final Set<Feed> feeds = new HashSet<>();
    private final Set<Feed> unwoken = new HashSet<>();
    private long wakeNanos = System.nanoTime();

    private static final class Partition {
        final Map<Feed, Cursor> cursors = new LinkedHashMap<>();
        final Window window;
        long usedNanos = System.nanoTime();

        Partition(long offset) {
            window = new Window(offset);
        }
    }

    TailTopic(ReaderPool pool, RecordReader reader, Selection selection) {
        this.pool = pool;
        this.reader = reader;
        this.name = selection.topic();
        this.id = selection.topicId();
    }

    /** Whether the windows reach back to all cursors of a feed that no reader has. */
    boolean covers(Feed feed) {
        return feed.selection.topicId().equals(id)
                && feed.cursors().stream().allMatch(cursor -> {
                    Partition partition = partitions.get(cursor.partition());
                    return partition != null && !cursor.isUnconfirmed() && cursor.next() >= partition.window.from();
                });
    }

    /**
     * Takes a feed in, unless it has to catch up first.
     *
     * @param read what was last fetched for the feed, oldest first; later feeds need not fetch it again
     */
    void admit(Feed feed, List<Run> read) {
        reader.expect(name, id);
        for (Cursor cursor : feed.cursors()) {
            partitions.computeIfAbsent(cursor.partition(), unread -> {
                reader.seek(unread, cursor.next(), Long.MAX_VALUE);
                return new Partition(cursor.next());
            });
        }
        for (int index = read.size() - 1; index >= 0; index--) {
            partition(read.get(index).partition()).window.prepend(read.get(index));
        }
        if (covers(feed) && feed.cursors().stream().allMatch(cursor -> replay(feed, cursor))) {
            feeds.add(feed);
            feed.setAtEnd(true);
            feed.cursors()
                    .forEach(cursor -> partition(cursor.partition()).cursors.put(feed, cursor));
            feed.wake();
        } else {
            sendBack(feed);
        }
    }

    private boolean replay(Feed feed, Cursor cursor) {
        Partition partition = partition(cursor.partition());
        partition.usedNanos = System.nanoTime();
        for (Run run : partition.window.runs()) {
            if (!feed.offer(cursor, run)) {
                return false;
            }
        }
        return true;
    }

    private Partition partition(TopicPartition id) {
        return Objects.requireNonNull(partitions.get(id), "a feed reads what it is listed for");
    }

    /** Gives the streams what the last poll has read. */
    void deliver(Map<TopicPartition, List<SharedRecord>> polled) {
        partitions.forEach((id, partition) -> {
            long position = reader.position(id);
            if (position > partition.window.to()) {
                deliver(
                        partition,
                        Run.of(
                                id,
                                partition.window.to(),
                                position,
                                reader.epoch(id),
                                polled.getOrDefault(id, List.of())));
            }
        });
    }

    private void deliver(Partition partition, Run run) {
        partition.window.append(run);
        List<Feed> full = new ArrayList<>();
        partition.cursors.forEach((feed, cursor) -> {
            if (feed.offer(cursor, run)) {
                unwoken.add(feed);
            } else {
                full.add(feed);
            }
        });
        full.forEach(this::release);
    }

    /** The log has lost or replaced the records at the reader's position. */
    void moved(TopicPartition id, long offset) {
        Partition partition = partition(id);
        boolean back = offset < partition.window.to();
        partition.window.restartAt(offset);
        partition.cursors.forEach((feed, cursor) -> {
            if (back ? cursor.next() > offset : cursor.next() < offset) {
                feed.move(cursor, offset);
            }
        });
    }

    /** Wakes the streams that have got records, unless it is too early. Returns the nanoseconds until it is due again. */
    long wake(long nowNanos) {
        if (unwoken.isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (wakeNanos - nowNanos > 0) {
            return wakeNanos - nowNanos;
        }
        long pause = Math.min(MAX_PAUSE_NANOS, PAUSE_NANOS_EACH * unwoken.size());
        wakeNanos = nowNanos + (pause < MIN_PAUSE_NANOS ? 0 : pause);
        unwoken.forEach(Feed::wake);
        unwoken.clear();
        return Long.MAX_VALUE;
    }

    /** Lets go of closed streams, of those that have a new partition to catch up with, and of partitions without a stream. */
    void tidy(long nowNanos) {
        int count = reader.partitionCount(name);
        for (Feed feed : List.copyOf(feeds)) {
            if (feed.isClosed()) {
                remove(feed);
            } else if (feed.followNewPartitions(count)) {
                release(feed);
            }
        }
        drop(partitions.keySet().stream()
                .filter(id -> partition(id).cursors.isEmpty() && nowNanos - partition(id).usedNanos > LINGER_NANOS)
                .toList());
    }

    boolean isUnused() {
        return partitions.isEmpty();
    }

    /** Ends its streams, and reads no more. */
    void end() {
        feeds.forEach(Feed::finish);
        drop(List.copyOf(partitions.keySet()));
    }

    private void drop(Collection<TopicPartition> unused) {
        if (!unused.isEmpty()) {
            reader.remove(unused);
            unused.forEach(id -> partition(id).window.shrinkTo(0));
            unused.forEach(partitions::remove);
        }
    }

    List<Window> windows() {
        return partitions.values().stream().map(partition -> partition.window).toList();
    }

    long windowBytes() {
        long bytes = 0;
        for (Partition partition : partitions.values()) {
            bytes += partition.window.bytes();
        }
        return bytes;
    }

    private void release(Feed feed) {
        remove(feed);
        sendBack(feed);
    }

    private void sendBack(Feed feed) {
        feed.wake();
        if (!feed.park()) {
            pool.feed(feed);
        }
    }

    private void remove(Feed feed) {
        feeds.remove(feed);
        feed.setAtEnd(false);
        unwoken.remove(feed);
        for (Cursor cursor : feed.cursors()) {
            Partition partition = partitions.get(cursor.partition());
            if (partition != null) {
                partition.cursors.remove(feed);
                partition.usedNanos = System.nanoTime();
            }
        }
    }
}
