package io.ottla.http.rest.stream;

import io.ottla.clients.read.RecordReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls new records for all caught-up streams with one reader. A stream with a slow client is removed, and returns
 * once it has caught up. Methods are thread-safe; polling runs on the reader's own thread.
 */
final class TailReader implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(TailReader.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final ReaderPool pool;
    private final RecordReader reader;
    private final LinkedBlockingDeque<Feed> arrivals = new LinkedBlockingDeque<>();
    private final Map<TopicPartition, List<Feed>> readers = new HashMap<>();
    /** Has the keys of {@link #readers}: the offset behind the last record that was delivered. */
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    private final Set<Feed> feeds = new HashSet<>();
    private boolean ended;

    TailReader(ReaderPool pool, RecordReader reader) {
        this.pool = pool;
        this.reader = reader;
        reader.onMove(this::moveTo);
    }

    /** Takes a feed in; false if this reader has ended. */
    boolean add(Feed feed) {
        synchronized (this) {
            if (ended) {
                return false;
            }
            arrivals.add(feed);
        }
        reader.wakeup();
        return true;
    }

    void wake() {
        reader.wakeup();
    }

    @Override
    public void run() {
        long idleSince = System.nanoTime();
        try (reader) {
            while (!pool.isClosed()) {
                removeClosed();
                admit();
                if (feeds.isEmpty()) {
                    long idleNanos = System.nanoTime() - idleSince;
                    if (idleNanos > ReaderPool.IDLE.toNanos() && end()) {
                        return;
                    }
                    awaitArrival();
                } else {
                    idleSince = System.nanoTime();
                    // To wait for memory would hold up all streams. Each stream asks for its own.
                    deliver(reader.poll(POLL, bytes -> true));
                    endDeleted();
                    releaseGrown();
                }
            }
        } catch (RuntimeException e) {
            log.error("the tail reader failed; closing its streams so that the clients can resume", e);
            endAll();
        }
    }

    private synchronized boolean end() {
        ended = arrivals.isEmpty();
        return ended;
    }

    private void endAll() {
        synchronized (this) {
            ended = true;
        }
        feeds.addAll(arrivals);
        feeds.forEach(Feed::finish);
    }

    /** Their clients ask again, and are told that there is no such topic. */
    private void endDeleted() {
        for (Feed feed : List.copyOf(feeds)) {
            if (feed.cursors().keySet().stream().anyMatch(partition -> reader.isMissing(partition.topic()))) {
                remove(feed);
                feed.finish();
            }
        }
    }

    /** A feed with a new partition has to catch up with it. */
    private void releaseGrown() {
        for (Feed feed : List.copyOf(feeds)) {
            if (feed.followNewPartitions(reader)) {
                remove(feed);
                pool.feed(feed);
            }
        }
    }

    private void awaitArrival() {
        try {
            Feed first = arrivals.poll(POLL.toMillis(), TimeUnit.MILLISECONDS);
            if (first != null) {
                arrivals.addFirst(first);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes in those that stand where the reader stands, or further on; the others have to catch up first. */
    private void admit() {
        for (Feed feed = arrivals.poll(); feed != null; feed = arrivals.poll()) {
            if (feed.cursors().values().stream().allMatch(this::isNotBehind)) {
                join(feed);
            } else {
                pool.feed(feed);
            }
        }
    }

    private boolean isNotBehind(Cursor cursor) {
        return cursor.next() >= positions.getOrDefault(cursor.partition(), 0L);
    }

    private void join(Feed feed) {
        feeds.add(feed);
        for (Cursor cursor : feed.cursors().values()) {
            TopicPartition partition = cursor.partition();
            if (positions.putIfAbsent(partition, cursor.next()) == null) {
                reader.seek(partition, cursor.next(), Long.MAX_VALUE);
            }
            readers.computeIfAbsent(partition, unread -> new ArrayList<>()).add(feed);
        }
    }

    private void moveTo(TopicPartition partition, long offset) {
        positions.replace(partition, offset);
        for (Feed feed : readers.getOrDefault(partition, List.of())) {
            cursor(feed, partition).moveTo(offset);
        }
    }

    private void deliver(List<ConsumerRecord<byte[], byte[]>> records) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> byPartition = records.stream()
                .collect(Collectors.groupingBy(record -> new TopicPartition(record.topic(), record.partition())));
        byPartition.forEach((partition, news) -> {
            // The last reader of this partition may have left at an earlier partition of the same poll.
            positions.replace(partition, news.get(news.size() - 1).offset() + 1);
            for (Feed feed : List.copyOf(readers.getOrDefault(partition, List.of()))) {
                if (!deliver(cursor(feed, partition), feed, news)) {
                    remove(feed);
                    if (!feed.park()) {
                        pool.feed(feed);
                    }
                }
            }
        });
    }

    private static boolean deliver(Cursor cursor, Feed feed, List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (cursor.wants(record.offset())) {
                if (!feed.offer(record)) {
                    return false;
                }
                cursor.advanceTo(record.offset() + 1);
            }
        }
        return true;
    }

    private void removeClosed() {
        for (Feed feed : List.copyOf(feeds)) {
            if (feed.isClosed()) {
                remove(feed);
            }
        }
    }

    private void remove(Feed feed) {
        feeds.remove(feed);
        for (TopicPartition partition : feed.cursors().keySet()) {
            List<Feed> others = readers.get(partition);
            if (others != null) {
                others.remove(feed);
                if (others.isEmpty()) {
                    readers.remove(partition);
                    positions.remove(partition);
                    reader.remove(List.of(partition));
                }
            }
        }
    }

    private static Cursor cursor(Feed feed, TopicPartition partition) {
        return Objects.requireNonNull(feed.cursors().get(partition), "a feed reads what it is listed for");
    }
}
