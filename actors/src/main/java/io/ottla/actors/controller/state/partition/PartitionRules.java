package io.ottla.actors.controller.state.partition;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The topic settings that govern partition leadership.
 *
 * @param minInSync min.insync.replicas as configured, for {@link ReplicaDefaults#minInSync}
 * @param unclean whether a replica that may lack committed records is elected when there is no other candidate
 * @param logs what elections know of the replicas' logs
 * @param stalls what elections know of stalled brokers and damaged replicas
 */
public record PartitionRules(int minInSync, boolean unclean, ReportedLogs logs, StallBook stalls) {
    static final String MIN_IN_SYNC = "min.insync.replicas";
    static final String UNCLEAN = "unclean.leader.election.enable";

    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** Kafka's defaults. */
    public static final PartitionRules DEFAULT = new PartitionRules(1, false);

    /** Rules that know of no log and no stall. */
    public PartitionRules(int minInSync, boolean unclean) {
        this(minInSync, unclean, ReportedLogs.NONE, StallBook.NONE);
    }

    /** The rules of a topic. Its own settings override the cluster's dynamic ones, which override the values of this object. */
    public PartitionRules of(MetadataImage image, String topic) {
        Map<String, String> own = image.config(ConfigResource.topic(topic));
        Map<String, String> cluster = image.config(ALL_BROKERS);
        return new PartitionRules(
                find(MIN_IN_SYNC, own, cluster, Integer::valueOf).orElse(ReplicaDefaults.atLevel(minInSync, image)),
                find(UNCLEAN, own, cluster, Boolean::valueOf).orElse(unclean),
                logs,
                stalls);
    }

    /** Whether partitions have to be looked at again when a setting of this name changes. */
    public static boolean readsSetting(String name) {
        return name.equals(MIN_IN_SYNC) || name.equals(UNCLEAN);
    }

    private static <T> Optional<T> find(
            String name, Map<String, String> own, Map<String, String> cluster, Function<String, T> parse) {
        return Optional.ofNullable(own.getOrDefault(name, cluster.get(name)))
                .map(String::trim)
                .map(parse);
    }
}
