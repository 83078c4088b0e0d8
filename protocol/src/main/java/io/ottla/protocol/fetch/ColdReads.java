package io.ottla.protocol.fetch;

import io.ottla.actors.LogDirs;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.readers.ReadAheads;
import io.ottla.storage.DamagedLogException;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.StorageException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a thread of the log's directory look up and read the records that are probably not cached. The fetch then reads them on its event
 * loop, without waiting for the disk (safety rule R5).
 */
record ColdReads(LogDirs directories) {
    private static final Logger LOG = LoggerFactory.getLogger(ColdReads.class);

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
        CompletableFuture<Boolean> load = replica.readAheads()
                .load(range, () -> read(replica, log, range, limit), directories.reads(replica.directory()));
        if (isNew) {
            budget.loads(load, Math.min(range.maxBytes(), log.estimateBytesFrom(range.offset())));
        }
        return load;
    }

    private boolean read(PartitionHandle replica, LogView log, ReadAheads.Range range, long limit) {
        try {
            log.readAhead(range.offset(), range.maxBytes(), limit, range.committedOnly());
            return true;
        } catch (DamagedLogException hole) {
            return false;
        } catch (StorageException failure) {
            LOG.warn(
                    "reading failed partition={} offset={}: {}",
                    replica.id().topicPartition(),
                    range.offset(),
                    failure.getMessage());
            replica.work().suspect(range.offset());
            return false;
        }
    }
}
