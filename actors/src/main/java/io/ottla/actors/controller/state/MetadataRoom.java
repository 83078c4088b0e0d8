package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapBytes;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.limits.heap.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Charges a node's replicas and the metadata to the heap's account, and refuses what does not fit (safety rule X2). The controller goes by
 * its own node's account, as if that node had a broker's average of replicas. Thread-safe.
 */
public final class MetadataRoom {
    /** No bound. */
    public static final MetadataRoom UNLIMITED = new MetadataRoom(new HeapAccount(Long.MAX_VALUE / 2).tally(), -1);

    private static final long REPLICA_BYTES = 8_500;
    private static final long PARTITION_BYTES = 500;

    /** The bytes of a replica cover the settings of its topic up to this size each. */
    private static final int SETTING_BYTES = 150;

    /** A snapshot of the metadata copies a setting several times, and so does each transfer to another node. */
    private static final int SETTING_COPIES = 16;

    private final Tally tally;
    private final int nodeId;
    private @Nullable MetadataImage counted;

    /** The room of this node. */
    public MetadataRoom(Tally tally, int nodeId) {
        this.tally = tally;
        this.nodeId = nodeId;
    }

    /** Charges what this metadata takes on the node. */
    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take as long as counting them.
    public synchronized void count(MetadataImage image) {
        if (image == counted) {
            return;
        }
        counted = image;
        Map<Holder, Long> bytes = new HashMap<>();
        for (TopicImage topic : image.topics().all()) {
            long ofTopic = 0;
            for (PartitionImage partition : topic.partitions()) {
                ofTopic += PARTITION_BYTES + (partition.replicas().contains(nodeId) ? REPLICA_BYTES : 0);
            }
            bytes.merge(holder(HeapShare.PARTITIONS, topic.name()), ofTopic, Long::sum);
        }
        image.configs()
                .forEach((resource, settings) ->
                        bytes.merge(holder(HeapShare.SETTINGS, resource.name()), bytes(resource, settings), Long::sum));
        tally.set(bytes);
    }

    /** Refuses new partitions with these replicas if the heap has no room for them. The coordinators' topics always fit. */
    void requireReplicas(MetadataImage image, String topic, List<List<Integer>> placed) {
        int brokers = Math.max(1, image.brokers().size());
        long present = image.topics().all().stream()
                .mapToLong(known -> known.partitions().size()
                        * averageBytes(known.partitions().get(0).replicas(), brokers))
                .sum();
        long more = placed.stream()
                .mapToLong(replicas -> averageBytes(replicas, brokers))
                .sum();
        if (!Topic.isInternal(topic)) {
            require(image, holder(HeapShare.PARTITIONS, topic), present, more);
        }
    }

    private static long averageBytes(List<Integer> replicas, int brokers) {
        return PARTITION_BYTES + REPLICA_BYTES * replicas.size() / brokers;
    }

    /** Refuses settings that grow if the heap has no room for them. A group need not exist to have settings. */
    void requireSettings(MetadataImage image, ConfigResource resource, Map<String, String> wanted) {
        long more = bytes(resource, wanted) - bytes(resource, image.config(resource));
        if (more > 0) {
            long present = image.configs().entrySet().stream()
                    .mapToLong(known -> bytes(known.getKey(), known.getValue()))
                    .sum();
            require(image, holder(HeapShare.SETTINGS, resource.name()), present, more);
        }
    }

    /** The account may lack a part of what is {@code present}, because the controller decides before the node applies. */
    private synchronized void require(MetadataImage image, Holder holder, long present, long more) {
        HeapAccount heap = tally.account();
        if (heap.hasRoom(more + Math.max(0, present - heap.used(holder.share())))) {
            return;
        }
        count(image);
        if (!heap.admits(holder, more + Math.max(0, present - heap.used(holder.share())))) {
            LimitRefusals.METADATA_MEMORY.add();
            throw new CommandRejectedException(Errors.POLICY_VIOLATION, HeapAccount.refusal(holder));
        }
    }

    private static Holder holder(HeapShare share, String name) {
        return Holder.of(share, null, name);
    }

    private static long bytes(ConfigResource resource, Map<String, String> settings) {
        long ofLongValues = settings.values().stream()
                .mapToLong(value -> Math.max(0, HeapBytes.of(value) - SETTING_BYTES))
                .sum();
        return SETTING_COPIES
                * switch (resource.type()) {
                    case GROUP -> ofLongValues + settings.size() * (SETTING_BYTES + HeapBytes.of(resource.name()));
                    case TOPIC -> ofLongValues;
                    default -> 0;
                };
    }
}
