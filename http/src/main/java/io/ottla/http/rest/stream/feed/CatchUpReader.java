package io.ottla.http.rest.stream.feed;

import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.SharedRecord;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves feeds in turn with its own readers. A turn ends when the feed has caught up, when its buffer stays full, or
 * when its time is up and other feeds are waiting.
 */
final class CatchUpReader implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(CatchUpReader.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration TURN = Duration.ofMillis(500);

    /** The next feed's fetch waits behind a fetch that finds nothing. */
    private static final int MAX_WAIT_MS = 5;

    /** So much of what was read last goes to the tail reader with a feed. */
    private static final long HANDED_BYTES = 1 << 20;

    private static final long FULL_FEED_TIMEOUT_MS = 1_000;
    private static final long CROWDED_FEED_TIMEOUT_MS = 10;

    private final ReaderPool pool;
    private final Map<IsolationLevel, RecordReader> readers = new EnumMap<>(IsolationLevel.class);

    /** The topic that each reader has read last. */
    private final Map<IsolationLevel, Uuid> topicIds = new EnumMap<>(IsolationLevel.class);

    /** The last runs of the current turn. */
    private final Deque<Run> read = new ArrayDeque<>();

    private long readBytes;

    CatchUpReader(ReaderPool pool) {
        this.pool = pool;
    }

    /** Where a feed goes when its turn has ended. */
    private enum Then {
        AGAIN,
        TAIL,
        NOWHERE
    }

    @Override
    public void run() {
        Feed feed = null;
        try {
            // Takes a feed first: each failure ends one stream, also a failure to create the reader.
            for (feed = pool.next(); feed != null; feed = pool.next()) {
                RecordReader reader = readers.computeIfAbsent(
                        feed.selection.isolation(), level -> pool.reader("catch-up", level, MAX_WAIT_MS));
                then(feed, pool.isNearEnd(feed) ? Then.TAIL : serve(reader, feed));
                forgetRuns();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            pool.failed();
            fail(feed, new InterruptException(e));
        } catch (RuntimeException e) {
            log.error("a catch-up reader failed; breaking its stream off so that the client can resume", e);
            pool.failed();
            fail(feed, e);
        } finally {
            readers.values().forEach(RecordReader::close);
        }
    }

    private void fail(@Nullable Feed feed, RuntimeException cause) {
        if (feed != null) {
            feed.fail(cause);
        }
    }

    private void then(Feed feed, Then then) {
        switch (then) {
            case AGAIN -> pool.feed(feed);
            case TAIL -> pool.wait(feed, List.copyOf(read));
            case NOWHERE -> log.trace("a stream ended, or waits for its client");
        }
    }

    private Then serve(RecordReader reader, Feed feed) throws InterruptedException {
        if (feed.isClosed()) {
            return Then.NOWHERE;
        }
        assign(reader, feed);
        String topic = feed.selection.topic();
        long turnEnds = System.nanoTime() + TURN.toNanos();
        while (!pool.isClosed() && !feed.isClosed()) {
            if (feed.isDone()) {
                feed.finish();
                return Then.NOWHERE;
            }
            if (!deliver(reader, feed)) {
                return feed.park() ? Then.NOWHERE : Then.AGAIN;
            }
            if (feed.followNewPartitions(reader.partitionCount(topic))) {
                return Then.AGAIN;
            }
            if (feed.selection.isLive() && hasReadEverything(reader, feed)) {
                return Then.TAIL;
            }
            if (reader.isMissing(topic) && !feed.isDone()) {
                return endDeleted(feed);
            }
            if (System.nanoTime() > turnEnds && pool.isCrowded()) {
                return Then.AGAIN;
            }
        }
        return Then.NOWHERE;
    }

    /** What was fetched for the last feed is kept where this one goes on. */
    private void assign(RecordReader reader, Feed feed) {
        Uuid before = topicIds.getOrDefault(feed.selection.isolation(), Uuid.ZERO_UUID);
        topicIds.put(feed.selection.isolation(), feed.selection.topicId());
        reader.remove(reader.partitions().stream()
                .filter(partition -> !before.equals(feed.selection.topicId()) || feed.cursor(partition) == null)
                .toList());
        reader.expect(feed.selection.topic(), feed.selection.topicId());
        feed.cursors().forEach(cursor -> reader.seek(cursor.partition(), cursor.next(), cursor.end()));
        feed.cursors().stream()
                .filter(Cursor::isUnconfirmed)
                .forEach(cursor -> reader.confirm(cursor.partition(), cursor.epoch()));
        reader.onMove((partition, offset) -> {
            forgetRuns();
            feed.move(
                    Objects.requireNonNull(feed.cursor(partition), "a feed reads what its reader is assigned"), offset);
        });
    }

    /** The client of a live stream asks again, and is told what has become of the topic. A download must not look complete. */
    private static Then endDeleted(Feed feed) {
        if (feed.selection.isLive()) {
            feed.finish();
        } else {
            feed.fail(HttpError.of(410, "Topic " + feed.selection.topic() + " was deleted while it was read"));
        }
        return Then.NOWHERE;
    }

    /** Polls once. False if the feed stays full; its cursors tell then what it got. */
    private boolean deliver(RecordReader reader, Feed feed) throws InterruptedException {
        Map<TopicPartition, List<SharedRecord>> polled = Run.grouped(reader.poll(POLL, feed::reserve));
        try {
            for (Cursor cursor : feed.cursors()) {
                if (cursor.isUnconfirmed() && reader.lag(cursor.partition()).isPresent() && !feed.confirm(cursor)) {
                    return false;
                }
                long position = reader.position(cursor.partition());
                if (position > cursor.next()) {
                    List<SharedRecord> records = polled.getOrDefault(cursor.partition(), List.of());
                    if (!offer(
                            feed,
                            cursor,
                            Run.of(
                                    cursor.partition(),
                                    cursor.next(),
                                    position,
                                    reader.epoch(cursor.partition()),
                                    records))) {
                        return false;
                    }
                }
            }
            return true;
        } finally {
            feed.wake();
        }
    }

    private boolean offer(Feed feed, Cursor cursor, Run run) throws InterruptedException {
        feed.fetchedLate(cursor);
        while (!feed.offer(cursor, run)) {
            feed.wake();
            if (!feed.awaitRoom(pool.isCrowded() ? CROWDED_FEED_TIMEOUT_MS : FULL_FEED_TIMEOUT_MS)) {
                return false;
            }
        }
        if (feed.selection.isLive() && !run.isLarge()) {
            remember(run);
        }
        return true;
    }

    private void remember(Run run) {
        read.add(run);
        readBytes += run.bytes() + Window.RUN_BYTES;
        while (readBytes > HANDED_BYTES) {
            readBytes -= read.remove().bytes() + Window.RUN_BYTES;
        }
    }

    private void forgetRuns() {
        read.clear();
        readBytes = 0;
    }

    private static boolean hasReadEverything(RecordReader reader, Feed feed) {
        return feed.cursors().stream()
                .allMatch(cursor -> reader.lag(cursor.partition()).orElse(1) == 0);
    }
}
