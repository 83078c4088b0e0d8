package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TopicBackup;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** A node's work on the backup: it finds the partitions that the node leads, and checks each. Used by the worker's thread. */
final class Backups {
    private final Shared shared;
    private final WorkerHost host;
    private final Janitor janitor;
    private final Consumer<String> flushTier;
    private final Map<TopicIdPartition, BackupPartition> led = new ConcurrentHashMap<>();

    private Map<Uuid, BackupTopic> topics = Map.of();
    private MetadataImage placement = MetadataImage.EMPTY;
    private BrokerSettings given;
    private volatile BackupSettings settings;

    Backups(Shared shared, Janitor janitor, Consumer<String> flushTier) {
        this.flushTier = flushTier;
        this.shared = shared;
        this.host = shared.host();
        this.janitor = janitor;
        this.given = host.settings();
        this.settings = BackupSettings.of(given);
    }

    void tend() {
        place(host.image());
        led.keySet().forEach(this::look);
    }

    private void look(TopicIdPartition id) {
        BackupPartition partition = led.get(id);
        BackupTopic topic = topics.get(id.topicId());
        if (partition != null && topic != null) {
            boolean copied = partition.isCopying();
            partition.look(topic);
            if (copied && topic.treatment() == BackupSettings.Treatment.TIERED) {
                // The copy cannot refill a log from now on, so tiering must not wait for a segment's end.
                flushTier.accept(id.topic());
            }
        }
    }

    /** Copies what the logs have now; of one topic, if one is named. */
    void flush(Optional<String> topic) {
        place(host.image());
        led.forEach((id, partition) -> {
            if (topic.map(id.topic()::equals).orElse(true)) {
                partition.flush();
                look(id);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // settings and metadata are replaced when they change
    private void place(MetadataImage image) {
        if (image.hasPlacementOf(placement)
                && image.tiers().backups() == placement.tiers().backups()
                && host.settings() == given) {
            return;
        }
        placement = image;
        if (host.settings() != given) {
            given = host.settings();
            settings = BackupSettings.of(given);
            topics = Map.of();
        }
        Map<Uuid, BackupTopic> described = new HashMap<>();
        Map<TopicIdPartition, Integer> epochs = new HashMap<>();
        if (settings.enabled() || !image.tiers().backups().isEmpty()) {
            for (TopicImage topic : image.topics().all()) {
                for (PartitionImage partition : topic.partitions()) {
                    if (partition.leader() == host.nodeId() && concerns(image, topic)) {
                        described.computeIfAbsent(
                                topic.id(), id -> BackupTopic.of(image, topic, given, settings, topics.get(id)));
                        epochs.put(
                                new TopicIdPartition(topic.id(), partition.partition(), topic.name()),
                                partition.leaderEpoch());
                    }
                }
            }
        }
        topics = described;
        led.forEach((id, partition) -> {
            if (epochs.getOrDefault(id, -1) != partition.leaderEpoch()) {
                partition.end();
                led.remove(id);
            }
        });
        epochs.forEach((id, epoch) -> led.computeIfAbsent(
                id,
                _ -> new BackupPartition(shared, janitor, id, epoch, () -> {
                    place(host.image());
                    look(id);
                })));
    }

    private boolean concerns(MetadataImage image, TopicImage topic) {
        TopicBackup backup = image.tiers().backup(topic.id());
        return backup.copy().isPresent()
                || !backup.loads().isEmpty()
                || (settings.enabled() && !BackupSettings.isState(topic.name()));
    }

    /** From any thread. */
    BackupStatus status() {
        return new BackupStatus(
                settings.fault().filter(any -> settings.enabled()),
                led.values().stream()
                        .flatMap(partition -> partition.status().stream())
                        .toList(),
                janitor.onlyCopies());
    }
}
