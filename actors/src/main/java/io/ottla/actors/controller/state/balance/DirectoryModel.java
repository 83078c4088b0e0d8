package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.storage.disk.DiskReserve;
import java.util.ArrayList;
import java.util.List;

/** A log directory while a plan is made. */
final class DirectoryModel {
    /** Even urgent healing leaves a tenth of the disk free, or this many bytes if that is less. */
    private static final long MOST_KEPT_FREE_BYTES = 4L << 30;

    final BrokerModel broker;
    final DirectoryLoad load;
    final boolean draining;
    final List<ReplicaModel> replicas = new ArrayList<>();

    /** The bytes in use once all moves are complete. */
    long usedBytes;

    /** How many replicas the report lists in this directory, including those that leave or arrive. */
    int reportedReplicas;

    /** Whether a replica of unknown size is arriving. The directory then takes no other replica. */
    boolean awaitsUnknownBytes;

    private final boolean open;
    private final long limitBytes;
    private final long repairLimitBytes;
    private final long urgentLimitBytes;

    /** The bytes in use if every arriving replica is complete before one leaves (safety rule B3). */
    private long peakBytes;

    DirectoryModel(
            BrokerModel broker, DirectoryLoad load, boolean cordoned, boolean draining, BalanceSettings settings) {
        this.broker = broker;
        this.load = load;
        this.draining = draining;
        open = !cordoned && !load.failed() && load.totalBytes() > 0;
        limitBytes = (long) (load.totalBytes() / 100.0 * settings.lowPercent());
        long total = load.totalBytes();
        repairLimitBytes =
                Math.min((long) (total / 100.0 * settings.highPercent()), total - 2 * DiskReserve.bytesOf(total));
        urgentLimitBytes = Math.max(repairLimitBytes, total - Math.min(total / 10, MOST_KEPT_FREE_BYTES));
        usedBytes = load.usedBytes();
        peakBytes = usedBytes;
    }

    DirectoryName name() {
        return new DirectoryName(broker.id, load.path());
    }

    /** Whether it is neither cordoned nor failed. */
    boolean isOpen() {
        return open;
    }

    /** The bytes that balancing may add before the lower mark is reached; negative if the directory takes no replica. */
    long room() {
        return open && !awaitsUnknownBytes ? limitBytes - peakBytes : -1;
    }

    /**
     * The bytes that healing may add (safety rule R13); negative if the directory takes no replica. The limit is the upper mark. With
     * {@code mayPassMark}, only the space of {@link #MOST_KEPT_FREE_BYTES} stays free.
     */
    long roomForRepair(boolean mayPassMark) {
        return open && !awaitsUnknownBytes ? (mayPassMark ? urgentLimitBytes : repairLimitBytes) - peakBytes : -1;
    }

    /** Whether the reported usage is above the limit of {@link #roomForRepair}. */
    boolean isBeyondRepairs(boolean mayPassMark) {
        return load.usedBytes() > (mayPassMark ? urgentLimitBytes : repairLimitBytes);
    }

    /** The bytes that must leave to reach the lower mark. */
    long excess() {
        return usedBytes - limitBytes;
    }

    /** Counts arriving bytes; a negative number takes that back. */
    void reserve(long bytes) {
        usedBytes += bytes;
        peakBytes += bytes;
    }

    /** The share of its volume that is in use, rounded up. */
    int percent() {
        return (int) Math.ceil(100.0 * load.usedBytes() / Math.max(1, load.totalBytes()));
    }
}
