package io.ottla.actors.metadata.tier;

import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * A topic's part in the backup.
 *
 * @param origin present if it was restored onto the disks
 * @param loads what each partition has yet to take from the store
 */
public record TopicBackup(Optional<Copy> copy, Optional<Origin> origin, PMap<Integer, TierPointer> loads) {

    static final TopicBackup NONE = new TopicBackup(Optional.empty(), Optional.empty(), HashTreePMap.empty());

    /** The folder that a topic was loaded from, where its first partition ended then, and whether that copy was encrypted. */
    public record Origin(String folder, long firstEnd, boolean encrypted) {}

    /** What a partition has yet to take from the store. */
    public Optional<TierPointer> load(int partition) {
        return Optional.ofNullable(loads.get(partition));
    }
}
