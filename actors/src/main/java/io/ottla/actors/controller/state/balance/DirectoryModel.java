package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.storage.disk.DiskReserve;
import java.util.ArrayList;
import java.util.List;

/** A log directory while a plan is made. */
final class DirectoryModel {
    /** Even an urgent repair leaves a tenth of the disk free, or this much. */
    private static final long MOST_KEPT_FREE_BYTES = 4L << 30;

    final BrokerModel broker;
    final DirectoryLoad load;
    final boolean draining;
    final List<ReplicaModel> replicas = new ArrayList<>();

    /** The bytes in use once all moves are complete. */
    long usedBytes;

    /** How many replicas the report lists in it, those that leave or arrive included. */
    int reportedReplicas;

    /** Whether a replica arrives whose size no report tells. */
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

    /** The most bytes that a move may bring; negative if it takes no replica. */
    long room() {
        return open && !awaitsUnknownBytes ? limitBytes - peakBytes : -1;
    }

    /** The same for a repair, which may fill it up to the upper mark (safety rule R13). */
    long roomForRepair(boolean mayPassMark) {
        return open && !awaitsUnknownBytes ? (mayPassMark ? urgentLimitBytes : repairLimitBytes) - peakBytes : -1;
    }

    /** Whether it is fuller now than a repair may make it. */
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
