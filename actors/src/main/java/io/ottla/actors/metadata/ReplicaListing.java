package io.ottla.actors.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The replicas that the metadata assigns to a broker. Kafka's protocol leaves out the topics that a caller may not describe, so
 * DescribeConfigs shows this listing as the settings of the reserved topic name {@code /replicas/ID}.
 *
 * @param count all of them, whoever asks
 * @param names the first few of those that the caller may describe, each as {@code TOPIC-NUMBER}
 */
public record ReplicaListing(int count, List<String> names) {
    /** The reserved topic name, without the broker's id. */
    public static final String RESOURCE = "/replicas/";

    /** The setting with the count. */
    public static final String COUNT = "count";

    /** The setting with the names, separated by commas. */
    public static final String NAMES = "names";

    private static final int NAMED = 3;

    /** The listing of a broker, registered or not. Replicas that are being added or removed count. */
    public static ReplicaListing of(MetadataImage image, int broker, Predicate<String> showsTopic) {
        int count = 0;
        List<String> names = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.replicas().contains(broker)) {
                    count++;
                    if (showsTopic.test(topic.name())) {
                        names.add(topic.name() + "-" + partition.partition());
                    }
                }
            }
        }
        return of(count, names);
    }

    /** The listing with the first of these names. */
    public static ReplicaListing of(int count, List<String> names) {
        return new ReplicaListing(count, names.stream().sorted().limit(NAMED).toList());
    }
}
