package io.ottla.protocol.partition;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Adds the current leaders to a response (KIP-951), so that a client at the wrong node needs no metadata request. Each
 * error names the leader, and each leader's address appears once. Used for one response, by one thread.
 */
public final class LeaderHints {
    private final MetadataImage image;
    private final boolean hasFields;
    private final Set<Integer> named = new LinkedHashSet<>();

    /** Hints from this metadata, if the response's version has fields for them. */
    public LeaderHints(MetadataImage image, boolean hasFields) {
        this.image = image;
        this.hasFields = hasFields;
    }

    /** The partition to hint at for this error, if the error is one that a hint helps with and somebody leads. */
    public Optional<PartitionImage> hint(Errors error, String topic, int partition) {
        boolean helps = error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH;
        if (!helps || !hasFields) {
            return Optional.empty();
        }
        Optional<PartitionImage> found = image.topics()
                .topic(topic)
                .flatMap(known -> known.partition(partition))
                .filter(known -> known.leader() != PartitionImage.NO_LEADER);
        found.ifPresent(known -> named.add(known.leader()));
        return found;
    }

    /** Names the hinted brokers that have an address for the caller. */
    public void forEachBroker(Caller caller, Consumer<BrokerImage> add) {
        named.forEach(id -> image.liveBroker(id).filter(caller::canReach).ifPresent(add));
    }
}
