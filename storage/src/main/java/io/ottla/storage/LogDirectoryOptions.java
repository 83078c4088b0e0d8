package io.ottla.storage;

/**
 * Settings of a log directory.
 *
 * @param maxOpenFiles most files held open while idle
 * @param maxProducersPerLog most producers remembered for one partition; beyond it the one idle longest is forgotten
 * @param producerMemory the bound on the producers of all logs, which the directories of a node share
 * @param keepsReserve whether appends stop before the disk is full
 */
public record LogDirectoryOptions(
        int maxOpenFiles, int maxProducersPerLog, ProducerMemory producerMemory, boolean keepsReserve) {
    /** 10,000 files, 100,000 producers. */
    public static final LogDirectoryOptions DEFAULT = new LogDirectoryOptions(10_000, 100_000);

    /** Options without a disk reserve, and without a bound on the producers of all logs together. */
    public LogDirectoryOptions(int maxOpenFiles, int maxProducersPerLog) {
        this(maxOpenFiles, maxProducersPerLog, new ProducerMemory(Long.MAX_VALUE), false);
    }

    /** Rejects bounds below 1. */
    public LogDirectoryOptions {
        if (maxOpenFiles < 1 || maxProducersPerLog < 1) {
            throw new IllegalArgumentException(
                    "bounds must be positive: " + maxOpenFiles + " files, " + maxProducersPerLog + " producers");
        }
    }
}
