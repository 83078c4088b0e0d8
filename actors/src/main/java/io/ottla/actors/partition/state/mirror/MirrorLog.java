package io.ottla.actors.partition.state.mirror;

import io.ottla.storage.Arrivals;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.producer.ProducerStateSummary;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The log of a mirror's leader. It has no way to append a client's batch (safety rule L1). */
public interface MirrorLog {
    /** The log as it is now. */
    LogView view();

    /** The topic's settings. */
    LogConfig config();

    /** The producers that the log knows. */
    List<ProducerStateSummary> producers();

    /** Takes the source's marks of late records, before those are appended. */
    void addArrivals(Arrivals theirs);

    /** Appends batches unchanged, up to the first one above this epoch. */
    AppendResult appendFromLeader(MemoryRecords records, int leaderEpoch);

    /** Appends a transaction marker in this epoch. */
    AppendResult appendMarker(MemoryRecords marker, int leaderEpoch);

    /** Starts an epoch at the log's end. */
    void startLeaderEpoch(int leaderEpoch);

    /** Removes everything from this offset on. */
    void truncateTo(long offset);

    /** Removes everything and continues at this offset. */
    void restartAt(long offset);

    /** Raises the high watermark. */
    void updateHighWatermark(long highWatermark);

    /** Raises the log start. */
    void advanceLogStart(long offset);
}
