package io.ottla.actors.metadata.tier;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A deleted topic, or a replaced copy, whose objects may remain.
 *
 * @param adopted the topic folders of other clusters that it had taken over
 * @param pointers the last ones, by partition; none if version 0.2.0 has written the snapshot
 * @param kept present while the backup keeps the objects
 */
public record Tombstone(List<String> adopted, Map<Integer, TierPointer> pointers, Optional<Kept> kept) {

    /** Why the backup has given a copy up. The names are stored. */
    public enum Kept {
        DELETED,
        REPLACED
    }
}
