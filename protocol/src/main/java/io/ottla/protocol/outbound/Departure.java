package io.ottla.protocol.outbound;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.Optional;

/** Tells from the metadata when it is no use to wait for a node's answer any longer. Of one connection's thread. */
final class Departure {
    private final int node;
    private MetadataImage compared;
    private long sinceMs;

    Departure(int node, MetadataImage image, long nowMs) {
        this.node = node;
        this.compared = image;
        this.sinceMs = nowMs;
    }

    /** The node has answered, or has owed nothing until now. */
    void waitFrom(MetadataImage image, long nowMs) {
        compared = image;
        sinceMs = nowMs;
    }

    /**
     * Why the requests should fail, so that their senders look for the leader again. A node that is stalled is not fenced, but it loses
     * its leaderships (safety rule M11).
     */
    Optional<String> find(MetadataImage image, long nowMs, long silenceMs) {
        if (image.liveBroker(node).isEmpty()) {
            return Optional.of("node " + node + " is fenced");
        }
        if (nowMs - sinceMs < silenceMs || image.sequenceNr() == compared.sequenceNr()) {
            return Optional.empty();
        }
        boolean replaced = compared.topics().all().stream().anyMatch(topic -> hasLostAny(topic, image));
        compared = image;
        return replaced ? Optional.of("node " + node + " is silent, and has lost leaderships") : Optional.empty();
    }

    private boolean hasLostAny(TopicImage before, MetadataImage image) {
        return image.topics().topic(before.id()).stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(now -> now.leader() != node
                        && before.partition(now.partition())
                                .map(PartitionImage::leader)
                                .equals(Optional.of(node)));
    }
}
