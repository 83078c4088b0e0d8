package io.ottla.storage.config;

import io.ottla.limits.heap.HeapAccount;

/**
 * Settings of a log directory.
 *
 * @param maxOpenFiles most files held open while idle
 * @param maxReplayedProducers most producers that a replay of one log remembers; beyond it the one idle longest is forgotten
 * @param heap the account for the logs' producers
 * @param keepsReserve whether appends stop before the disk is full
 * @param openingThreads most threads that read folders and fsync segments when the directory is opened
 */
public record LogDirectoryOptions(
        int maxOpenFiles, int maxReplayedProducers, HeapAccount heap, boolean keepsReserve, int openingThreads) {
    /** 10,000 files, 100,000 producers. */
    public static final LogDirectoryOptions DEFAULT = new LogDirectoryOptions(10_000, 100_000);

    /** Options without a disk reserve, and without a bound on the producers of all logs together. */
    public LogDirectoryOptions(int maxOpenFiles, int maxReplayedProducers) {
        this(maxOpenFiles, maxReplayedProducers, new HeapAccount(Long.MAX_VALUE / 2), false);
    }

    /** Options with one thread. */
    public LogDirectoryOptions(int maxOpenFiles, int maxReplayedProducers, HeapAccount heap, boolean keepsReserve) {
        this(maxOpenFiles, maxReplayedProducers, heap, keepsReserve, 1);
    }

    /** Rejects bounds below 1. */
    public LogDirectoryOptions {
        if (maxOpenFiles < 1 || maxReplayedProducers < 1) {
            throw new IllegalArgumentException(
                    "bounds must be positive: " + maxOpenFiles + " files, " + maxReplayedProducers + " producers");
        }
    }
}
