package io.ottla.protocol.fetch;

import io.ottla.actors.LogDirs;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.readers.ReadAheads;
import io.ottla.storage.DamagedLogException;
import io.ottla.storage.LogView;
import java.util.concurrent.CompletableFuture;

/**
 * Has a thread of the log's directory look up and read the records that are probably not cached. The fetch then reads them on its event
 * loop, without waiting for the disk (safety rule R5).
 */
record ColdReads(LogDirs directories) {
    /**
     * Begins to read, unless that is under way or the response has enough reads under way.
     *
     * @return completes when the fetch should read again
     */
    CompletableFuture<Boolean> load(
            PartitionHandle replica, LogView log, ReadAheads.Range range, long limit, ReadBudget budget) {
        boolean isNew = replica.readAheads().state(range) != ReadAheads.State.LOADING;
        CompletableFuture<Boolean> earlier = isNew ? budget.loadInTheWay() : null;
        if (earlier != null) {
            return earlier;
        }
        CompletableFuture<Boolean> load =
                replica.readAheads().load(range, () -> read(log, range, limit), directories.reads(replica.directory()));
        if (isNew) {
            budget.loads(load, range.maxBytes());
        }
        return load;
    }

    /** A failure of the disk is thrown, so that the directory looks into it. */
    private static boolean read(LogView log, ReadAheads.Range range, long limit) {
        try {
            log.readAhead(range.offset(), range.maxBytes(), limit, range.committedOnly());
            return true;
        } catch (DamagedLogException hole) {
            return false;
        }
    }
}
