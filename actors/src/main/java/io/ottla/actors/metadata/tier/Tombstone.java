package io.ottla.actors.metadata.tier;

import java.util.List;
import java.util.Map;

/**
 * A deleted topic whose objects may remain.
 *
 * @param adopted the topic folders of other clusters that it had taken over
 * @param pointers the last ones, by partition; none if version 0.2.0 has written the snapshot
 */
public record Tombstone(List<String> adopted, Map<Integer, TierPointer> pointers) {}
