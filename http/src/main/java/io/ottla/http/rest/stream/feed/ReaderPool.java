package io.ottla.http.rest.stream.feed;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.fairness.FairQueue;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * The few readers that read for all streams. Streams that have read everything wait together in one {@link LivePoller} for
 * each isolation level, where each costs a cursor. That reader keeps the newest records, and serves streams that are a little
 * behind from them. Those that are further behind take turns on at most {@link #MAX_CATCH_UP}
 * {@link CatchUpReader}s, by principal.
 * Threads and readers are made when they are needed, and end when they are not.
 *
 * <pre>
 *            .------ full ------.
 *            v                  |
 *   feed -> queue -> CatchUpReader -- has read everything --> LivePoller
 *            ^                                                    |
 *            '---- full, and hungry again (its client is slow) <--'
 * </pre>
 *
 * <p>Thread-safe.
 */
public final class ReaderPool implements AutoCloseable {
    static final int MAX_CATCH_UP = 4;
    static final Duration IDLE = Duration.ofSeconds(20);

    private static final int FETCH_BYTES = 8 << 20;
    private static final int PARTITION_BYTES = 1 << 20;
    private static final int TAIL_WAIT_MS = 500;
    private static final long BYTES_EACH = 256 << 10;
    private static final long BYTES_EACH_WHEN_CROWDED = 16 << 10;
    private static final long CROWDED_BYTES = Math.min(48L << 20, HeapShare.STREAM_BUFFERS.bytes());

    /** For the newest records of one tail reader. */
    private static final long WINDOW_BYTES = CROWDED_BYTES / 3;

    private final RestSettings settings;
    private final AtomicLong buffered = new AtomicLong();
    private final WorkMeters.Meter<?> meter =
            HeapAccount.OF_PROCESS.work().meter(HeapShare.STREAM_BUFFERS, CROWDED_BYTES, buffered, AtomicLong::get);
    private final FairQueue<Feed> waiting = new FairQueue<>();
    private final Map<IsolationLevel, LivePoller> tails = new ConcurrentHashMap<>();
    private int catchingUp;
    private int idle;
    private volatile boolean closed;

    /** A pool for one cluster; it connects when the first stream comes. */
    public ReaderPool(RestSettings settings) {
        this.settings = settings;
    }

    /** A compacted topic keeps its tombstones for {@code keptMs}, and its reader lacked none at {@code wholeAtMs}. */
    public record Tombstones(long keptMs, long wholeAtMs) {}

    /**
     * The records of one stream. The source runs once.
     *
     * @param isAtEnd whether the cursors stand at the ends of their partitions
     * @param tombstones present if the stream is to be told that it may have missed one
     */
    public Source<Batch, NotUsed> read(
            String principal,
            Selection selection,
            List<Cursor> cursors,
            boolean isAtEnd,
            Optional<Tombstones> tombstones) {
        Feed feed = new Feed(this, principal, cursors, selection);
        tombstones.ifPresent(feed::watch);
        Runnable begin = isAtEnd && selection.isLive() ? () -> wait(feed, List.of()) : () -> feed(feed);
        return Source.fromGraph(new FeedSource(feed, begin));
    }

    /** Reads for a feed that has fallen behind, or has just begun. */
    void feed(Feed feed) {
        if (isNearEnd(feed)) {
            wait(feed, List.of());
            return;
        }
        synchronized (this) {
            waiting.add(feed.principal, feed);
            notifyAll();
            startCatchUp();
        }
    }

    /** Whether the tail reader has all that a feed lacks. */
    boolean isNearEnd(Feed feed) {
        LivePoller tail = tails.get(feed.selection.isolation());
        return feed.selection.isLive() && tail != null && tail.covers(feed);
    }

    /**
     * Lets a feed wait for what is not written yet.
     *
     * @param read what was last fetched for the feed, oldest first
     */
    synchronized void wait(Feed feed, List<Run> read) {
        IsolationLevel isolation = feed.selection.isolation();
        LivePoller known = tails.get(isolation);
        if (known == null || !known.add(feed, read)) {
            LivePoller fresh = new LivePoller(this, reader("tail", isolation, TAIL_WAIT_MS), WINDOW_BYTES);
            fresh.add(feed, read);
            tails.put(isolation, fresh);
            if (!closed) {
                start(fresh, "ottla-rest-tail");
            }
        }
    }

    /** The next feed to catch up with; null if none came for so long that the reader should end, which it is then taken for. */
    @Nullable
    synchronized Feed next() throws InterruptedException {
        long deadline = System.nanoTime() + IDLE.toNanos();
        idle++;
        try {
            while (!closed && waiting.isEmpty() && System.nanoTime() - deadline < 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } finally {
            idle--;
        }
        Feed next = closed ? null : waiting.poll(anybody -> true);
        if (next == null) {
            catchingUp--;
        } else if (!waiting.isEmpty()) {
            startCatchUp();
        }
        return next;
    }

    /** A reader has failed. Another one replaces it while feeds are waiting. */
    synchronized void failed() {
        catchingUp--;
        if (!waiting.isEmpty()) {
            startCatchUp();
        }
    }

    private synchronized void startCatchUp() {
        if (idle == 0 && catchingUp < MAX_CATCH_UP && !closed) {
            catchingUp++;
            start(new CatchUpReader(this), "ottla-rest-catch-up");
        }
    }

    /** Whether streams wait for a reader, so that one should not be served for long. */
    synchronized boolean isCrowded() {
        return !waiting.isEmpty();
    }

    boolean isClosed() {
        return closed;
    }

    /** How many bytes each feed may hold: fewer when all of them together hold many. */
    long bytesEach() {
        return meter.allows(buffered.get()) ? BYTES_EACH : BYTES_EACH_WHEN_CROWDED;
    }

    void buffered(long more) {
        buffered.addAndGet(more);
    }

    /** The proxy's settings. */
    public RestSettings settings() {
        return settings;
    }

    RecordReader reader(String role, IsolationLevel isolation, int maxWaitMs) {
        return new FetchingReader(
                settings.clients().connections("ottla-rest-" + role),
                new RecordReader.Options(
                        isolation, RecordReader.Reset.EARLIEST, FETCH_BYTES, PARTITION_BYTES, maxWaitMs));
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        tails.values().forEach(LivePoller::wake);
    }

    private static void start(Runnable reader, String name) {
        Thread thread = new Thread(reader, name);
        thread.setDaemon(true);
        thread.start();
    }
}
