package io.ottla.connect.worker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.sun.management.ThreadMXBean;
import io.ottla.connect.ipc.Message;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.Threads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Ends the process when its memory is exhausted, and tells the node which connector to blame. */
final class MemoryGuard implements Thread.UncaughtExceptionHandler {
    private static final Logger log = LoggerFactory.getLogger(MemoryGuard.class);
    private static final int MAX_CAUSES = 20;
    private static final long SAMPLE_MS = 200;
    private static final int MAX_GROUPS = 10_000;
    private static final String NO_THREAD = "native thread";
    /** Encoded in advance, because nothing can be allocated later. Threads that a plugin starts inherit it. */
    private static final InheritableThreadLocal<byte[]> NOTICE = new InheritableThreadLocal<>();

    private static final byte[] NO_SUSPECT = Pipe.encode(new Message.OutOfMemory(null));

    private final Pipe node;
    private final Map<String, ConnectorThreads> groups = new ConcurrentHashMap<>();
    private volatile byte @Nullable [] topAllocator;
    private final AtomicLong samples = new AtomicLong();

    private static final class ConnectorThreads extends ThreadGroup {
        final byte[] notice;

        ConnectorThreads(String connector) {
            super(Threads.SHARED, connector);
            notice = Pipe.encode(new Message.OutOfMemory(connector));
        }
    }

    MemoryGuard(Pipe node) {
        this.node = node;
    }

    /** Kafka's threads and many plugins only log an OutOfMemoryError, so the log is watched too. */
    void watchLog() {
        ((ch.qos.logback.classic.Logger) log).getLoggerContext().addTurboFilter(new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker,
                    ch.qos.logback.classic.Logger logger,
                    Level level,
                    String format,
                    Object[] arguments,
                    Throwable failure) {
                if (failure != null) {
                    exitIfOutOfMemory(failure);
                } else if (arguments != null
                        && arguments.length > 0
                        && arguments[arguments.length - 1] instanceof Throwable last) {
                    exitIfOutOfMemory(last);
                }
                return FilterReply.NEUTRAL;
            }
        });
    }

    /** A full heap makes the JVM collect for many seconds, and then fails any thread, not only the one that filled it. */
    void watchHeap() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        HeapGauge heap = new HeapGauge();
        Allocations allocations = new Allocations();
        Threads.daemon("connect-collections", this::watchCollections).start();
        while (true) {
            Threads.pause(SAMPLE_MS);
            long[] ids = threads.getAllThreadIds();
            topAllocator = allocations
                    .sample(ids, threads.getThreadAllocatedBytes(ids), owners(ids.length))
                    // A sample from before the heap filled says nothing about who filled it.
                    .filter(group -> usedBytes() > HeapGauge.FULL_BYTES / 2)
                    .map(group -> group.notice)
                    .orElse(null);
            if (heap.isExhausted()) {
                exit(topAllocator, Message.OutOfMemory.EXIT_CODE);
            }
            samples.incrementAndGet();
        }
    }

    /** A sample needs memory, so a full heap can hold it up. This loop allocates nothing; even {@code Thread.sleep} would. */
    private void watchCollections() {
        var collectors = ManagementFactory.getGarbageCollectorMXBeans().toArray(GarbageCollectorMXBean[]::new);
        CollectorStall stall = new CollectorStall();
        while (true) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MS));
            long collections = 0;
            long collectedMs = 0;
            for (GarbageCollectorMXBean collector : collectors) {
                collections += collector.getCollectionCount();
                collectedMs += collector.getCollectionTime();
            }
            if (stall.isStalled(samples.get(), collections, collectedMs)) {
                exit(topAllocator, Message.OutOfMemory.EXIT_CODE);
            }
        }
    }

    private static Map<Long, ConnectorThreads> owners(int maxThreads) {
        Thread[] threads = new Thread[maxThreads];
        int count = Threads.SHARED.enumerate(threads);
        Map<Long, ConnectorThreads> owners = new HashMap<>();
        for (int at = 0; at < count; at++) {
            if (threads[at].getThreadGroup() instanceof ConnectorThreads group) {
                owners.put(threads[at].threadId(), group);
            }
        }
        return owners;
    }

    /** A connector keeps its group, which outlives its threads. Their number is limited. */
    ThreadGroup groupOf(String connector) {
        return groups.size() < MAX_GROUPS ? groups.computeIfAbsent(connector, ConnectorThreads::new) : Threads.SHARED;
    }

    void runFor(String connector, Runnable work) {
        NOTICE.set(Pipe.encode(new Message.OutOfMemory(connector)));

        try {
            work.run();
        } catch (Throwable failure) {
            exitIfOutOfMemory(failure);
            throw failure;
        }
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        exitIfOutOfMemory(failure);
        log.error("thread {} failed", thread.getName(), failure);
    }

    private void exitIfOutOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) {
                String message = cause.getMessage();
                byte[] suspect = usedBytes() > HeapGauge.FULL_BYTES ? topAllocator : null;
                // Without a suspect, the connector of the current thread is blamed.
                exit(
                        suspect == null ? NOTICE.get() : suspect,
                        message != null && message.contains(NO_THREAD)
                                ? Message.OutOfMemory.THREADS_EXIT_CODE
                                : Message.OutOfMemory.EXIT_CODE);
            }
            cause = cause.getCause();
        }
    }

    private synchronized void exit(byte @Nullable [] notice, int code) {
        try {
            node.write(notice == null ? NO_SUSPECT : notice);
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
