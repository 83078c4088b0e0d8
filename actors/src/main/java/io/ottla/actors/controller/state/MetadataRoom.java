package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Bounds the metadata that users create (safety rule X2). A node whose heap cannot hold the metadata does not start, and then the excess
 * cannot be deleted.
 *
 * @param heapBytes the heap size of the controller's node; every broker is assumed to have the same
 */
public record MetadataRoom(long heapBytes) {
    /** No bound. */
    public static final MetadataRoom UNLIMITED = new MetadataRoom(Long.MAX_VALUE);

    /** The heap that is counted for each replica. One with records takes about 8 KiB, and all replicas together get a third of the heap. */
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
     * Refuses settings that grow, if the settings of all groups or of all topics would then exceed their share of the heap. Groups need
     * this bound because a group need not exist to have settings.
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

    /** The heap that these settings count for. The number of topics is bounded by their replicas, so only a topic's long values count. */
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
