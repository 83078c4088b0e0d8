package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Bounds the metadata that users create (safety rule X2). A node that cannot hold it does not start, and then nobody can delete it.
 *
 * @param heapBytes of the controller's node, which stands for every broker's
 */
public record MetadataRoom(long heapBytes) {
    /** Takes everything. */
    public static final MetadataRoom UNLIMITED = new MetadataRoom(Long.MAX_VALUE);

    /** A replica with records takes about 8 KiB. All of them get a third of the heap. */
    private static final int REPLICA_BYTES = 24 << 10;

    private static final int SETTINGS_DIVISOR = 64;
    private static final int SETTING_BYTES = 100;

    /** Refuses new partitions with these replicas if the brokers would have too many. The coordinators' topics always fit. */
    void requireReplicas(MetadataImage image, String topic, List<List<Integer>> placed) {
        long replicas = placed.stream().mapToLong(List::size).sum()
                + image.topics().all().stream()
                        .mapToLong(known -> (long) known.partitions().size()
                                * known.partitions().get(0).replicas().size())
                        .sum();
        long most = heapBytes / REPLICA_BYTES;
        if (replicas / Math.max(1, image.brokers().size()) > most && !Topic.isInternal(topic)) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION,
                    "The brokers would have more than " + most
                            + " replicas each, which is all that the heap serves. Delete topics, add brokers, or raise the heap in OTTLA_HEAP_OPTS.");
        }
    }

    /**
     * Refuses settings that take more than before, if those of all groups or of all topics would then be too large. A group need not exist to
     * have settings.
     */
    void requireSettings(MetadataImage image, ConfigResource resource, Map<String, String> wanted) {
        long bytes = bytes(resource, wanted) - bytes(resource, image.config(resource));
        if (bytes <= 0) {
            return;
        }
        for (var known : image.configs().entrySet()) {
            bytes += known.getKey().type() == resource.type() ? bytes(known.getKey(), known.getValue()) : 0;
        }
        if (bytes > heapBytes / SETTINGS_DIVISOR) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION,
                    (resource.type() == ConfigResource.Type.GROUP
                                    ? "The settings of groups"
                                    : "The long settings of topics")
                            + " fill their share of the heap. Delete unused ones, or raise the heap in OTTLA_HEAP_OPTS.");
        }
    }

    /** Topics are bounded by their replicas, so only their long values count. */
    private static long bytes(ConfigResource resource, Map<String, String> settings) {
        long ofLongValues = settings.values().stream()
                .mapToLong(value -> Math.max(0, value.length() - SETTING_BYTES))
                .sum();
        return switch (resource.type()) {
            case GROUP ->
                ofLongValues
                        + (long) settings.size()
                                * (SETTING_BYTES + resource.name().length());
            case TOPIC -> ofLongValues;
            default -> 0;
        };
    }
}
