package io.ottla.http.rest.stream;

import io.ottla.clients.read.RecordReader;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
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
    private static final int MAX_WAIT_MS = 100;
    private static final long PATIENCE_MILLIS = 1_000;
    private static final long PATIENCE_WHEN_CROWDED_MILLIS = 10;

    private final ReaderPool pool;
    private final Map<IsolationLevel, RecordReader> readers = new EnumMap<>(IsolationLevel.class);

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
                RecordReader reader =
                        readers.computeIfAbsent(feed.isolation, level -> pool.reader("catch-up", level, MAX_WAIT_MS));
                then(feed, serve(reader, feed));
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
            case TAIL -> pool.wait(feed);
            case NOWHERE -> log.trace("a stream ended, or waits for its client");
        }
    }

    private Then serve(RecordReader reader, Feed feed) throws InterruptedException {
        if (feed.isClosed()) {
            return Then.NOWHERE;
        }
        reader.remove(reader.partitions().stream()
                .filter(partition -> !feed.cursors().containsKey(partition))
                .toList());
        feed.cursors().values().forEach(cursor -> reader.seek(cursor.partition(), cursor.next(), cursor.end()));
        reader.onMove((partition, offset) -> cursor(feed, partition).moveTo(offset));
        long turnEnds = System.nanoTime() + TURN.toNanos();
        while (!pool.isClosed() && !feed.isClosed()) {
            if (feed.isDone()) {
                return finished(feed);
            }
            if (!deliver(feed, reader.poll(POLL, feed::reserve))) {
                return feed.park() ? Then.NOWHERE : Then.AGAIN;
            }
            feed.cursors().values().forEach(cursor -> cursor.advanceTo(reader.position(cursor.partition())));
            if (feed.followNewPartitions(reader)) {
                return Then.AGAIN;
            }
            if (hasReadEverything(reader, feed)) {
                return feed.isDone() ? finished(feed) : Then.TAIL;
            }
            if (feed.cursors().keySet().stream().anyMatch(partition -> reader.isMissing(partition.topic()))) {
                return finished(feed);
            }
            if (System.nanoTime() > turnEnds && pool.isCrowded()) {
                return Then.AGAIN;
            }
        }
        return Then.NOWHERE;
    }

    private static Then finished(Feed feed) {
        feed.finish();
        return Then.NOWHERE;
    }

    /** False if the feed stays full; its cursors tell then what it got. */
    private boolean deliver(Feed feed, List<ConsumerRecord<byte[], byte[]>> records) throws InterruptedException {
        Map<TopicPartition, Cursor> cursors = feed.cursors();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Cursor cursor = cursors.get(new TopicPartition(record.topic(), record.partition()));
            if (cursor == null || !cursor.wants(record.offset())) {
                continue;
            }
            while (!feed.offer(record)) {
                if (!feed.awaitRoom(pool.isCrowded() ? PATIENCE_WHEN_CROWDED_MILLIS : PATIENCE_MILLIS)) {
                    return false;
                }
            }
            cursor.advanceTo(record.offset() + 1);
        }
        return true;
    }

    private static boolean hasReadEverything(RecordReader reader, Feed feed) {
        for (Cursor cursor : feed.cursors().values()) {
            OptionalLong lag = reader.lag(cursor.partition());
            if (!cursor.isDone() && (lag.isEmpty() || lag.getAsLong() > 0)) {
                return false;
            }
        }
        return true;
    }

    private static Cursor cursor(Feed feed, TopicPartition partition) {
        return Objects.requireNonNull(feed.cursors().get(partition), "a feed reads what its reader is assigned");
    }
}
