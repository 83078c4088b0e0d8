package io.ottla.actors.metadata.tier;

import java.util.List;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * A topic that is tiered, or once was.
 *
 * @param adopted the topic folders of other clusters that it has taken over
 * @param origin the topic folders that it was restored from; empty if that is not known, or it was not restored
 * @param pointers by partition; one without a pointer has {@link TierPointer#NONE}
 */
public record TieredTopic(
        boolean enabled, List<String> adopted, List<String> origin, PMap<Integer, TierPointer> pointers) {
    static final TieredTopic NEVER = new TieredTopic(false, List.of(), List.of(), HashTreePMap.empty());

    /** The pointer of a partition. */
    public TierPointer pointer(int partition) {
        return pointers.getOrDefault(partition, TierPointer.NONE);
    }
}
