package io.ottla.tier.work;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Empties the folders of a deleted topic, unless the store shows that another cluster uses them (safety rules T13 and R12). */
record TopicPurge(String folder, Tombstone tombstone) {
    private static final Logger LOG = LoggerFactory.getLogger(TopicPurge.class);

    /**
     * Waits for the store.
     *
     * @param waited whether another cluster has had the time to delete the manifests that its commits have replaced
     * @return the bytes deleted; empty if that time must pass first
     */
    OptionalLong run(Indexes indexes, boolean waited) throws IOException {
        Optional<String> otherOwner = indexes.otherOwner(folder);
        if (otherOwner.isPresent()) {
            LOG.warn("{}: the objects of the deleted topic stay in the store: {}", folder, otherOwner.get());
            return OptionalLong.of(0);
        }
        // The marker is put after this check, and before the first deletion.
        if (!Purge.isMarked(indexes.store(), folder)) {
            boolean doubtful = false;
            for (Map.Entry<Integer, TierPointer> last : tombstone.pointers().entrySet()) {
                StoreHistory history = new Sweep(
                                indexes,
                                folder + "/" + last.getKey(),
                                last::getValue,
                                () -> StoreHistory.Leader.UNKNOWN)
                        .history();
                if (history.isUsedByAnother(last.getValue())) {
                    LOG.warn(
                            "{}: the objects of the deleted topic stay in the store, because partition {} has a manifest that this cluster"
                                    + " has not written. If no copy of the cluster needs them, delete the folder",
                            folder,
                            last.getKey());
                    return OptionalLong.of(0);
                }
                doubtful |= history.mayBeUsedByAnother();
            }
            if (doubtful && !waited) {
                return OptionalLong.empty();
            }
        }
        Optional<String> ofAdopted = indexes.otherOwner(Keys.clusterOf(folder), tombstone.adopted());
        ofAdopted.ifPresent(why -> LOG.warn("{}: {}", folder, why));
        Stream<String> adopted = ofAdopted.isEmpty() ? tombstone.adopted().stream() : Stream.empty();
        return OptionalLong.of(new Purge(indexes.store())
                .ofTopic(Stream.concat(Stream.of(folder), adopted).toList()));
    }
}
