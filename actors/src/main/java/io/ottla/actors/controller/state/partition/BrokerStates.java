package io.ottla.actors.controller.state.partition;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.Optional;
import java.util.UUID;

/** The eligibility of an image's brokers for roles in a partition. */
public record BrokerStates(MetadataImage image) {
    /** Whether the broker is registered, unfenced and not in controlled shutdown. Only then may it be elected or join an ISR (KIP-841). */
    public boolean isActive(int id) {
        return image.liveBroker(id)
                .filter(broker -> !broker.inControlledShutdown())
                .isPresent();
    }

    /** Whether the broker is registered and unfenced. It may be in controlled shutdown, and still keep the roles that it has. */
    public boolean isUnfenced(int id) {
        return image.liveBroker(id).isPresent();
    }

    /** Whether this broker epoch is that of the broker's registered process. The epoch -1 means unknown, and matches any (KIP-903). */
    public boolean isCurrent(int id, long brokerEpoch) {
        BrokerImage broker = image.brokers().get(id);
        return broker != null && (brokerEpoch == -1 || broker.epoch() == brokerEpoch);
    }

    /** The broker that is registered with this incarnation; empty for an earlier process. */
    public Optional<Integer> idOf(UUID incarnation) {
        return image.brokers().values().stream()
                .filter(broker -> broker.incarnation().equals(incarnation))
                .map(BrokerImage::id)
                .findFirst();
    }
}
