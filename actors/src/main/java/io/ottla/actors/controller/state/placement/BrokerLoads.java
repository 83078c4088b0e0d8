package io.ottla.actors.controller.state.placement;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How loaded the brokers are, for the placement of new replicas. It is a hint: counting all replicas for each new topic would cost too
 * much, so they are counted once a second and placements since are added.
 */
public final class BrokerLoads {
    private final Map<Integer, Integer> replicas = new HashMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private KnownDisks disks = KnownDisks.NONE;
    private long countedAt = -1;

    public KnownDisks disks() {
        return disks;
    }

    public void know(KnownDisks reported) {
        disks = reported;
    }

    /** Counts the replicas of this image, unless the counts are already those of this image. */
    public BrokerLoads count(MetadataImage image) {
        if (image.sequenceNr() != countedAt) {
            countedAt = image.sequenceNr();
            replicas.clear();
            leaders.clear();
            for (TopicImage topic : image.topics().all()) {
                topic.partitions().forEach(partition -> add(partition.replicas()));
            }
        }
        return this;
    }

    /** Counts a new partition on these brokers. */
    public void placed(List<Integer> brokers) {
        add(brokers);
        countedAt = -1;
    }

    private void add(List<Integer> brokers) {
        brokers.forEach(id -> replicas.merge(id, 1, Integer::sum));
        leaders.merge(brokers.get(0), 1, Integer::sum);
    }

    int replicas(int broker) {
        return replicas.getOrDefault(broker, 0);
    }

    /** The number of partitions whose preferred leader is this broker. */
    int leaders(int broker) {
        return leaders.getOrDefault(broker, 0);
    }
}
