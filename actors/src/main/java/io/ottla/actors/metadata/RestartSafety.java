package io.ottla.actors.metadata;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;

/** Decides from the metadata when a rolling restart may go on. */
public final class RestartSafety {
    private RestartSafety() {}

    /**
     * The replicas of a broker that have a leader to copy from and are not in sync. Replicas that a reassignment is still adding
     * do not count.
     */
    public static List<TopicPartition> catchingUp(MetadataImage image, int broker) {
        return matching(
                image,
                (topic, partition) -> partition.hasLeader()
                        && partition.replicas().contains(broker)
                        && !partition.addingReplicas().contains(broker)
                        && !partition.isr().contains(broker));
    }

    /**
     * The partitions that have too few in-sync replicas without a broker. A partition that needs all of its replicas does not
     * count while all are in sync and no live broker is getting a copy: waiting would not help it.
     *
     * @param minInSync the {@code min.insync.replicas} of a topic
     */
    public static List<TopicPartition> dependingOn(MetadataImage image, int broker, ToIntFunction<String> minInSync) {
        return matching(
                image,
                (topic, partition) -> partition.isr().contains(broker)
                        && partition.isr().size() <= partition.minInSync(minInSync.applyAsInt(topic))
                        && awaitsReplica(image, partition));
    }

    /** The sorted names of the topics of which only this broker has some partition, although the cluster has other brokers. */
    public static List<String> onlyOn(MetadataImage image, int broker) {
        List<Integer> alone = List.of(broker);
        return matching(
                        image,
                        (topic, partition) -> image.brokers().size() > 1
                                && partition.replicas().equals(alone))
                .stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean awaitsReplica(MetadataImage image, PartitionImage partition) {
        return partition.replicas().stream()
                .filter(replica -> !partition.isr().contains(replica))
                .anyMatch(replica -> !partition.addingReplicas().contains(replica)
                        || image.liveBroker(replica).isPresent());
    }

    /** Whether the journal loses its majority without a broker, because another voter is down, stuck or shutting down. */
    public static boolean quorumDependsOn(MetadataImage image, int broker, List<Integer> voters, List<Integer> stuck) {
        long others = voters.stream()
                .filter(voter -> voter != broker && !stuck.contains(voter))
                .flatMap(voter -> image.liveBroker(voter).stream())
                .filter(voter -> !voter.inControlledShutdown())
                .count();
        return voters.contains(broker) && others < voters.size() - 1 && others <= voters.size() / 2;
    }

    /**
     * Whether other brokers do this broker's work: they lead a partition that it should lead or copy, and it leads none that has
     * another replica. So never all brokers have given way.
     */
    public static boolean hasGivenWay(MetadataImage image, int broker) {
        return matching(
                                image,
                                (topic, partition) -> partition.leader() == broker
                                        && partition.replicas().size() > 1)
                        .isEmpty()
                && !matching(image, (topic, partition) -> isReplaced(partition, broker))
                        .isEmpty();
    }

    private static boolean isReplaced(PartitionImage partition, int broker) {
        int rank = partition.replicas().indexOf(broker);
        return partition.hasLeader()
                && partition.leader() != broker
                && (rank == 0 || (rank > 0 && !partition.isr().contains(broker)));
    }

    private static List<TopicPartition> matching(MetadataImage image, BiPredicate<String, PartitionImage> condition) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> condition.test(topic.name(), partition))
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }
}
