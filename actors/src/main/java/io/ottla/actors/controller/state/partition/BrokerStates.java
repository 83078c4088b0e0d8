package io.ottla.actors.controller.state.partition;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.Capability;
import java.util.Optional;
import java.util.UUID;

/** The eligibility of an image's brokers for roles in a partition. */
public record BrokerStates(MetadataImage image) {
    /** Registered, unfenced and not about to leave: may be elected, and may enter an ISR (KIP-841). */
    public boolean isActive(int id) {
        return image.liveBroker(id)
                .filter(broker -> !broker.inControlledShutdown())
                .isPresent();
    }

    /** Unfenced: goes on with what it does, also while it leaves. */
    public boolean isUnfenced(int id) {
        return image.liveBroker(id).isPresent();
    }

    /** Whether the cluster's level says that all of them read the metadata of this capability. */
    public boolean read(Capability capability) {
        return image.allows(capability);
    }

    /** Whether this is the registered process of the broker; an epoch of -1 is not known and agrees (KIP-903). */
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
