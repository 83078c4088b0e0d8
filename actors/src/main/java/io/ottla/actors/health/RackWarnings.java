package io.ottla.actors.health;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.RackSettings;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.LeaderRack;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Topics whose settings about racks have no effect. The controller's node reports them. */
public final class RackWarnings implements WarningSource {
    private final int nodeId;
    private final MetadataCache metadata;
    private final Supplier<BrokerSettings> settings;
    private long lookedAt = -1;
    private List<Finding> findings = List.of();

    public RackWarnings(int nodeId, MetadataCache metadata, Supplier<BrokerSettings> settings) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.settings = settings;
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        MetadataImage image = metadata.image();
        if (image.controllerId() == nodeId) {
            if (image.sequenceNr() != lookedAt) {
                lookedAt = image.sequenceNr();
                findings = of(image, settings.get());
            }
            findings.forEach(found);
        }
    }

    static List<Finding> of(MetadataImage image, BrokerSettings settings) {
        Stream<Finding> withoutRacks = image.brokers().values().stream()
                .filter(broker -> broker.rack().isEmpty())
                .map(BrokerImage::id)
                .min(Comparator.naturalOrder())
                .flatMap(broker -> RackSettings.anyUsingStore(image, settings)
                        .map(topic -> Finding.of(
                                WarningKind.STORE_REPLICATION,
                                "the racks",
                                "topic " + topic + " has " + RackSettings.PATH + "=store, but node " + broker
                                        + " has no rack, so it replicates directly. Start each node with --rack",
                                0)))
                .stream();
        return Stream.concat(
                        withoutRacks, image.topics().all().stream().flatMap(topic -> outside(image, topic).stream()))
                .toList();
    }

    private static Optional<Finding> outside(MetadataImage image, TopicImage topic) {
        return LeaderRack.of(image, topic.name()).flatMap(rack -> {
            long count = topic.partitions().stream()
                    .filter(partition -> partition.replicas().stream().noneMatch(id -> rack.has(image, id)))
                    .count();
            return Optional.of(Finding.of(
                            WarningKind.PLACEMENT,
                            "the leaders of " + topic.name(),
                            count + " of its " + topic.partitions().size() + " partitions have no replica in the rack '"
                                    + rack.name() + "'. Correct " + LeaderRack.SETTING
                                    + ", or use 'ottla partition move'",
                            0))
                    .filter(_ -> count > 0);
        });
    }
}
