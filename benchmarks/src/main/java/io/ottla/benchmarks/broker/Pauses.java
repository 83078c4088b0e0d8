package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Samples the worst latency beside the kernel's Dirty and Writeback counters, and counts the pauses of an open loop. */
final class Pauses {
    private static final long INTERVAL_MS = 100;
    private static final long PAUSE_MS = 100;
    private static final Path MEMORY = Path.of("/proc/meminfo");

    /** {@code stallMs} is how late the sampler woke up: then the client or the whole machine stood still. */
    private record Sample(long atMs, long latencyMs, long dirtyMiB, long writebackMiB, long stallMs) {}

    private final AtomicLong worstNanos = new AtomicLong();
    private final List<Sample> samples = new ArrayList<>();
    private final FutureTask<Void> sampler = new FutureTask<>(this::sample);
    private volatile boolean over;

    void start() {
        Thread thread = new Thread(sampler, "pauses");
        thread.setDaemon(true);
        thread.start();
    }

    void add(long latencyNanos) {
        if (latencyNanos > worstNanos.get()) {
            worstNanos.accumulateAndGet(latencyNanos, Math::max);
        }
    }

    private Void sample() throws IOException, InterruptedException {
        long last = System.currentTimeMillis();
        while (!over) {
            Thread.sleep(INTERVAL_MS);
            long now = System.currentTimeMillis();
            samples.add(new Sample(
                    now,
                    worstNanos.getAndSet(0) / 1_000_000,
                    (long) Machine.mebibytes(MEMORY, "Dirty"),
                    (long) Machine.mebibytes(MEMORY, "Writeback"),
                    now - last - INTERVAL_MS));
            last = now;
        }
        return null;
    }

    /** Writes the samples to a file, and returns the number of stretches with latencies of 100 ms or more. */
    long finish(Path file) throws IOException, ExecutionException, InterruptedException {
        over = true;
        sampler.get();
        List<String> timeline = new ArrayList<>();
        timeline.add("epoch_ms\tworst_latency_ms\tdirty_MiB\twriteback_MiB\tclient_stall_ms");
        for (Sample one : samples) {
            timeline.add("%s\t%s\t%s\t%s\t%s"
                    .formatted(one.atMs(), one.latencyMs(), one.dirtyMiB(), one.writebackMiB(), one.stallMs()));
        }
        Files.write(file, timeline);
        return IntStream.range(0, samples.size())
                .filter(at -> isSlow(at) && (at == 0 || !isSlow(at - 1)))
                .count();
    }

    private boolean isSlow(int at) {
        return samples.get(at).latencyMs() >= PAUSE_MS;
    }
}
