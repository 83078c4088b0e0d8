package io.ottla.actors.metadata;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** All topics, by name and by id. Immutable; a change shares what it did not touch. */
public final class TopicsImage {
    /** No topics. */
    public static final TopicsImage EMPTY =
            new TopicsImage(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), Map.of());

    private static final int MAX_DELETED = 1_000;

    private final PMap<String, TopicImage> byName;
    private final PMap<Uuid, String> nameById;
    private final PMap<String, String> nameByMetricName;
    private final Map<String, Integer> deletedEpochs;

    private TopicsImage(
            PMap<String, TopicImage> byName,
            PMap<Uuid, String> nameById,
            PMap<String, String> nameByMetricName,
            Map<String, Integer> deletedEpochs) {
        this.deletedEpochs = deletedEpochs;
        this.byName = byName;
        this.nameById = nameById;
        this.nameByMetricName = nameByMetricName;
    }

    /** The topic of this name. */
    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The topic with this id. */
    public Optional<TopicImage> topic(Uuid id) {
        return name(id).flatMap(this::topic);
    }

    /** The name of the topic with this id. */
    public Optional<String> name(Uuid id) {
        return Optional.ofNullable(nameById.get(id));
    }

    /** The existing name that equals this one if periods count as underscores, as they do in metric names. */
    public Optional<String> collidingName(String name) {
        return Optional.ofNullable(nameByMetricName.get(metricName(name)));
    }

    /** Every topic, in no order. */
    public Collection<TopicImage> all() {
        return byName.values();
    }

    /** How many topics there are. */
    public int size() {
        return byName.size();
    }

    TopicsImage with(TopicImage topic) {
        String name = topic.name();
        return new TopicsImage(
                byName.plus(name, topic),
                nameById.plus(topic.id(), name),
                byName.containsKey(name) ? nameByMetricName : nameByMetricName.plus(metricName(name), name),
                deletedEpochs);
    }

    TopicsImage without(TopicImage topic) {
        String name = topic.name();
        Map<String, Integer> epochs = new LinkedHashMap<>(deletedEpochs);
        epochs.remove(name);
        epochs.put(
                name,
                topic.partitions().stream()
                        .mapToInt(PartitionImage::leaderEpoch)
                        .max()
                        .orElse(0));
        if (epochs.size() > MAX_DELETED) {
            epochs.remove(epochs.keySet().iterator().next());
        }
        return new TopicsImage(
                byName.minus(name), nameById.minus(topic.id()), nameByMetricName.minus(metricName(name)), epochs);
    }

    /** By name, the highest leader epoch of each of the topics that were deleted last, the oldest first. */
    public Map<String, Integer> deletedEpochs() {
        return Collections.unmodifiableMap(deletedEpochs);
    }

    TopicsImage withDeletedEpochs(Map<String, Integer> epochs) {
        return new TopicsImage(byName, nameById, nameByMetricName, epochs);
    }

    private static String metricName(String name) {
        return name.replace('.', '_');
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicsImage that && byName.equals(that.byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }

    @Override
    public String toString() {
        return byName.toString();
    }
}
