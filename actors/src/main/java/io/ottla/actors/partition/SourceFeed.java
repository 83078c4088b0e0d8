package io.ottla.actors.partition;

import io.ottla.actors.partition.state.FetchFrom;

/** A mirrored partition's handle on its source. Each fetch gets one {@code Partition.FromSource}. Thread-safe. */
public interface SourceFeed {
    /** Requests the records from this position on. */
    void fetch(FetchFrom from);

    /** Frees the memory of the last answer. */
    void release();

    /** Stops fetching. An answer may still arrive, but its records must not be read. */
    void close();
}
