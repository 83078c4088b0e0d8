package io.ottla.multinode.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Processes that only spin, until they are closed. They raise the load of a machine with two cores to 30. */
public final class CpuHogs implements AutoCloseable {
    private static final int PER_CORE = 15;
    /** A hog also ends when the tests' JVM is killed. */
    private static final String SPIN = "while kill -0 $PPID; do :; done";

    private final List<Process> hogs = new ArrayList<>();

    private CpuHogs() {}

    /** Starts 15 for each core. */
    public static CpuHogs start() {
        CpuHogs started = new CpuHogs();
        ProcessBuilder hog = new ProcessBuilder("sh", "-c", SPIN).redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            while (started.count() < PER_CORE * Runtime.getRuntime().availableProcessors()) {
                started.hogs.add(Children.register(hog.start()));
            }
        } catch (IOException e) {
            started.close();
            throw new UncheckedIOException("cannot start a CPU hog", e);
        }
        return started;
    }

    /** How many were started. */
    public int count() {
        return hogs.size();
    }

    /** Whether all still spin. */
    public boolean areAlive() {
        return hogs.stream().allMatch(Process::isAlive);
    }

    /** Ends them, and waits until they are gone. */
    @Override
    public void close() {
        hogs.forEach(Process::destroyForcibly);
        hogs.forEach(hog -> hog.onExit().join());
    }
}
