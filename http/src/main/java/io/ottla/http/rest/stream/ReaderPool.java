package io.ottla.http.rest.stream;

import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.FairQueue;
import io.ottla.limits.HeapAccount;
import io.ottla.limits.HeapShare;
import io.ottla.limits.WorkMeters;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * The few readers that read for all streams. Streams that have read everything wait together in one {@link TailReader} for
 * each isolation level, where each costs a cursor. Those that are behind take turns on at most {@link #MAX_CATCH_UP}
 * {@link CatchUpReader}s, by principal.
 * Threads and readers are made when they are needed, and end when they are not.
 *
 * <pre>
 *            .------ full ------.
 *            v                  |
 *   feed -> queue -> CatchUpReader -- has read everything --> TailReader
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

    private final RestSettings settings;
    private final AtomicLong buffered = new AtomicLong();
    private final WorkMeters.Meter<?> meter =
            HeapAccount.OF_PROCESS.work().meter(HeapShare.STREAM_BUFFERS, CROWDED_BYTES, buffered, AtomicLong::get);
    private final FairQueue<Feed> waiting = new FairQueue<>();
    private final Map<IsolationLevel, TailReader> tails = new EnumMap<>(IsolationLevel.class);
    private int catchingUp;
    private int idle;
    private volatile boolean closed;

    /** A pool for one cluster; it connects when the first stream comes. */
    public ReaderPool(RestSettings settings) {
        this.settings = settings;
    }

    /** Reads for a feed that has fallen behind, or has just begun. */
    synchronized void feed(Feed feed) {
        waiting.add(feed.principal, feed);
        notifyAll();
        startCatchUp();
    }

    /** Lets a feed wait for what is not written yet. */
    synchronized void wait(Feed feed) {
        TailReader known = tails.get(feed.isolation);
        if (known == null || !known.add(feed)) {
            TailReader fresh = new TailReader(this, reader("tail", feed.isolation, TAIL_WAIT_MS));
            fresh.add(feed);
            tails.put(feed.isolation, fresh);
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

    RestSettings settings() {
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
        tails.values().forEach(TailReader::wake);
    }

    private static void start(Runnable reader, String name) {
        Thread thread = new Thread(reader, name);
        thread.setDaemon(true);
        thread.start();
    }
}
