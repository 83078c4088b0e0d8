package io.ottla.http.rest.stream.feed;

import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.SharedRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls new records for all caught-up streams with one reader. A stream with a slow client is removed, and returns
 * once it has caught up. Methods are thread-safe; polling runs on the reader's own thread.
 */
final class LivePoller implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(LivePoller.class);
    private static final long TIDY_NANOS = Duration.ofMillis(250).toNanos();
    private static final long MILLISECOND_NANOS = Duration.ofMillis(1).toNanos();

    private final ReaderPool pool;
    private final RecordReader reader;
    private final long maxWindowBytes;

    /** Has a feed at most once, so the limit on open streams bounds it. */
    private final LinkedBlockingDeque<Arrival> arrivals = new LinkedBlockingDeque<>();

    private final Map<String, TailTopic> topics = new ConcurrentHashMap<>();
    private long windowBytes;
    private long tidiedNanos = System.nanoTime();
    private boolean ended;

    private record Arrival(Feed feed, List<Run> read) {}

    /** @param maxWindowBytes for the newest records of all partitions together */
    LivePoller(ReaderPool pool, RecordReader reader, long maxWindowBytes) {
        this.pool = pool;
        this.reader = reader;
        this.maxWindowBytes = maxWindowBytes;
        reader.onMove((partition, offset) ->
                Objects.requireNonNull(topics.get(partition.topic())).moved(partition, offset));
    }

    /**
     * Takes a feed in; false if this reader has ended.
     *
     * @param read what was last fetched for the feed, oldest first
     */
    boolean add(Feed feed, List<Run> read) {
        synchronized (this) {
            if (ended) {
                return false;
            }
            arrivals.add(new Arrival(feed, read));
        }
        reader.wakeup();
        return true;
    }

    /** Whether a feed that no reader has could catch up from the newest records. */
    boolean covers(Feed feed) {
        TailTopic topic = topics.get(feed.selection.topic());
        return topic != null && topic.covers(feed);
    }

    void wake() {
        reader.wakeup();
    }

    @Override
    public void run() {
        long idleSince = System.nanoTime();
        try (reader) {
            while (!pool.isClosed()) {
                admit();
                if (!topics.isEmpty()) {
                    poll();
                    idleSince = System.nanoTime();
                } else if (System.nanoTime() - idleSince > ReaderPool.IDLE.toNanos() && end()) {
                    return;
                } else {
                    awaitArrival();
                }
            }
        } catch (RuntimeException e) {
            log.error("the tail reader failed; closing its streams so that the clients can resume", e);
            endAll();
        } finally {
            pool.buffered(-windowBytes);
        }
    }

    private void poll() {
        long waitNanos = TIDY_NANOS;
        for (TailTopic topic : topics.values()) {
            waitNanos = Math.min(waitNanos, topic.wake(System.nanoTime()));
        }
        // To wait for memory would hold up all streams. Each stream asks for its own.
        Map<TopicPartition, List<SharedRecord>> polled =
                Run.grouped(reader.poll(Duration.ofNanos(waitNanos + MILLISECOND_NANOS), bytes -> true));
        topics.values().forEach(topic -> topic.deliver(polled));
        if (System.nanoTime() - tidiedNanos > TIDY_NANOS) {
            tidiedNanos = System.nanoTime();
            topics.values().forEach(this::tidy);
        }
        shrinkWindows();
    }

    /** The clients of a deleted topic ask again, and are told what has become of it. */
    private void tidy(TailTopic topic) {
        if (reader.isMissing(topic.name)) {
            topic.end();
        } else {
            topic.tidy(tidiedNanos);
        }
        if (topic.isUnused()) {
            topics.remove(topic.name);
        }
    }

    /** The largest windows give way, so a busy topic does not push out the records of a quiet one. */
    private void shrinkWindows() {
        long bytes = topics.values().stream().mapToLong(TailTopic::windowBytes).sum();
        if (bytes > maxWindowBytes) {
            List<Window> windows = topics.values().stream()
                    .flatMap(topic -> topic.windows().stream())
                    .sorted(Comparator.comparingLong(Window::bytes))
                    .toList();
            long target = maxWindowBytes - maxWindowBytes / 8;
            bytes = 0;
            for (int index = 0; index < windows.size(); index++) {
                windows.get(index).shrinkTo((target - bytes) / (windows.size() - index));
                bytes += windows.get(index).bytes();
            }
        }
        pool.buffered(bytes - windowBytes);
        windowBytes = bytes;
    }

    /** Takes in only those that are there now, because a feed that is sent back may come again at once. */
    private void admit() {
        for (int left = arrivals.size(); left > 0; left--) {
            Arrival arrival = arrivals.element();
            topicOf(arrival.feed().selection).admit(arrival.feed(), arrival.read());
            arrivals.remove();
            if (!arrival.read().isEmpty()) {
                shrinkWindows();
            }
        }
    }

    private TailTopic topicOf(Selection selection) {
        TailTopic known = topics.get(selection.topic());
        if (known != null && !known.id.equals(selection.topicId())) {
            known.end();
            topics.remove(known.name);
        }
        return topics.computeIfAbsent(selection.topic(), name -> new TailTopic(pool, reader, selection));
    }

    private synchronized boolean end() {
        ended = arrivals.isEmpty();
        return ended;
    }

    private void endAll() {
        synchronized (this) {
            ended = true;
        }
        arrivals.forEach(arrival -> arrival.feed().finish());
        topics.values().forEach(TailTopic::end);
    }

    private void awaitArrival() {
        try {
            Arrival first = arrivals.poll(TIDY_NANOS, TimeUnit.NANOSECONDS);
            if (first != null) {
                arrivals.addFirst(first);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
