package io.ottla.actors.node.extension;

import io.ottla.actors.partition.PartitionEvents;
import java.util.Set;

/** The node's coordinators, which another module implements. They follow its leaderships and its topics. */
public interface Coordination extends PartitionEvents {
    /** These topics were deleted, and the node's metadata does not have them any more. */
    void topicsDeleted(Set<String> topics);
}
