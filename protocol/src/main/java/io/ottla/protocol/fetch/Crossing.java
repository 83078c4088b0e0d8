package io.ottla.protocol.fetch;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.RackSettings;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.relay.state.Pointer;
import io.ottla.protocol.metrics.RackTraffic;
import java.util.Optional;

/** Whether a partition's records leave the rack on their way to one follower, and how. */
enum Crossing {
    /** The follower is in the leader's rack, or one of them has none. */
    NONE,
    DIRECT,
    /** The follower is not in sync, so it fetches directly. */
    CATCH_UP,
    /** The topic replicates through the store, but its newest records must not wait for it. */
    URGENT,
    STORE;

    static Crossing of(
            MetadataImage image, BrokerSettings settings, PartitionHandle leader, int leaderNode, int follower) {
        Optional<String> here = image.node(leaderNode).flatMap(BrokerImage::rack);
        Optional<String> there = image.node(follower).flatMap(BrokerImage::rack);
        if (here.isEmpty() || there.isEmpty() || here.equals(there)) {
            return NONE;
        }
        if (leader.in(image)
                .filter(partition -> partition.isr().contains(follower))
                .isEmpty()) {
            return CATCH_UP;
        }
        return RackSettings.usesStore(image, leader.id().topic(), settings) ? STORE : DIRECT;
    }

    /** Counts what the follower is sent. */
    void count(PartitionRead read, RackTraffic traffic) {
        switch (this) {
            case NONE -> {}
            case DIRECT -> traffic.add(RackTraffic.Cause.REPLICATION, read.bytes());
            case CATCH_UP -> traffic.add(RackTraffic.Cause.CATCH_UP, read.bytes());
            case URGENT -> traffic.add(RackTraffic.Cause.URGENT, read.bytes());
            case STORE -> {
                traffic.add(RackTraffic.Cause.FALLBACK, read.bytes());
                traffic.add(
                        RackTraffic.Cause.POINTERS,
                        (long) Pointer.BYTES * read.pointers().size());
            }
        }
    }
}
