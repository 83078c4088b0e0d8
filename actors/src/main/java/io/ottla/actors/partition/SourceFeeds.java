package io.ottla.actors.partition;

import io.ottla.actors.metadata.MirrorImage;

/** Connects the mirrored partitions of a node to their source clusters. Thread-safe. */
@FunctionalInterface
public interface SourceFeeds {
    /** For a node without a network. */
    SourceFeeds NONE = (mirror, partition) -> {
        throw new IllegalStateException(partition.id() + ": this node cannot reach other clusters");
    };

    /** Opens a feed whose answers go to this partition. */
    SourceFeed open(MirrorImage mirror, PartitionHandle partition);
}
