package io.ottla.tiernode.status;

import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tier.work.BackupSettings.Treatment;
import io.ottla.tier.work.BackupStatus;
import io.ottla.tier.work.WorkStatus;
import io.ottla.tiernode.job.TierContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The backup's part of the status. No method blocks. */
public record BackupRows(TierContext context) {

    /** What a leader tells of a partition that it copies or loads. {@code wholeMs} is 0 unless it is known. */
    public record Told(
            String topic,
            int partition,
            long wholeMs,
            @Nullable String problem) {}

    List<Told> own(WorkStatus work, Optional<String> topic) {
        Map<TopicPartition, Told> told = new HashMap<>();
        for (BackupStatus.Partition one : work.backup().partitions()) {
            Optional<Blockage> blockage = one.blockage().or(work::store);
            told.put(
                    one.id().topicPartition(),
                    new Told(
                            one.id().topic(),
                            one.id().partition(),
                            one.wholeMs(),
                            blockage.map(Blockage::text).orElse(null)));
        }
        MetadataImage image = context.image();
        image.tiers()
                .backups()
                .forEach((id, backup) -> backup.loads()
                        .keySet()
                        .forEach(number -> image.topics()
                                .topic(id)
                                .map(loaded -> new TopicPartition(loaded.name(), number))
                                .ifPresent(partition -> Optional.ofNullable(
                                                context.broker().partitions().find(partition))
                                        .flatMap(handle -> handle.work()
                                                .rebuild()
                                                .finding(WarningKind.TIERED_STORAGE, partition, Uptime.ms()))
                                        .ifPresent(found -> told.put(
                                                partition, new Told(partition.topic(), number, 0, found.reason()))))));
        return told.values().stream()
                .filter(one -> topic.map(one.topic()::equals).orElse(true))
                .toList();
    }

    /** Whether the status of this topic, or of the cluster, has a part about the backup. */
    public boolean exist(Optional<String> topic) {
        return topics(context.image(), topic).findAny().isPresent() || (topic.isEmpty() && context.backsUp());
    }

    private Stream<TopicImage> topics(MetadataImage image, Optional<String> name) {
        boolean backsUp = context.backsUp();
        return name.map(one -> image.topics().topic(one).stream())
                .orElseGet(() -> image.topics().all().stream())
                .filter(topic -> (backsUp && !BackupSettings.isState(topic.name()))
                        || !image.tiers().backup(topic.id()).loads().isEmpty());
    }

    /** Joins what the brokers have told, by their ids. */
    TierStatus.Backup join(
            MetadataImage image,
            Optional<String> name,
            Map<Integer, List<Told>> told,
            List<TierStatus.PartitionRow> tiered,
            boolean savesState) {
        Map<List<Object>, Told> known = new HashMap<>();
        told.forEach((broker, some) ->
                some.forEach(one -> known.put(List.of(broker, one.topic(), one.partition()), one)));
        long nowMs = context.broker().clock().millis();
        for (TierStatus.PartitionRow row : tiered) {
            Long unstoredMs = row.unstoredMs();
            known.put(
                    List.of(
                            Objects.requireNonNullElse(row.leader(), PartitionImage.NO_LEADER),
                            row.topic(),
                            row.partition()),
                    new Told(row.topic(), row.partition(), unstoredMs == null ? 0 : nowMs - unstoredMs, row.reason()));
        }
        BackupSettings settings = context.backup();
        List<TierStatus.TopicRow> rows = topics(image, name)
                .sorted(Comparator.comparing(TopicImage::name))
                .map(topic -> row(image, topic, settings.treatment(image, topic), known))
                .toList();
        long wholeMs = rows.stream()
                .filter(row -> !row.copy().equals(label(Treatment.LEFT_OUT))
                        && !row.copy().equals(label(Treatment.LACKS_KEY)))
                .mapToLong(row -> Objects.requireNonNullElse(row.wholeMs(), 0L))
                .min()
                .orElse(nowMs);
        return new TierStatus.Backup(
                wholeMs > 0 && settings.enabled() && savesState ? wholeMs : null,
                wholeMs > 0 && settings.enabled() ? wholeMs : null,
                settings.keepMs(),
                settings.enabled()
                        && settings.key().isEmpty()
                        && !image.security().users().isEmpty(),
                rows);
    }

    private TierStatus.TopicRow row(
            MetadataImage image, TopicImage topic, Treatment treatment, Map<List<Object>, Told> known) {
        boolean stored = treatment.copies() || treatment == Treatment.TIERED;
        TopicBackup backup = image.tiers().backup(topic.id());
        long wholeMs = stored ? Long.MAX_VALUE : 0;
        Optional<String> problem = Optional.empty();
        for (PartitionImage partition : topic.partitions()) {
            Told told = known.get(List.of(partition.leader(), topic.name(), partition.partition()));
            boolean loads = backup.load(partition.partition()).isPresent();
            boolean silent = told == null && ((stored && !loads) || (loads && !partition.hasLeader()));
            Optional<String> own = silent
                    ? Optional.of(partition.hasLeader() ? "its leader tells nothing of it" : "it has no leader")
                    : Optional.ofNullable(told).map(Told::problem);
            problem = problem.or(() -> own.map(text -> "partition " + partition.partition() + ": " + text));
            wholeMs = Math.min(wholeMs, told == null ? 0 : told.wholeMs());
        }
        long bytes = TierContext.partitions(topic).stream()
                .mapToLong(id -> context.pointer(id).totals().bytes())
                .sum();
        return new TierStatus.TopicRow(
                topic.name(),
                label(treatment),
                bytes,
                wholeMs > 0 ? wholeMs : null,
                backup.loads().size(),
                problem.orElse(null));
    }

    private static String label(Treatment treatment) {
        return treatment.name().toLowerCase(Locale.ROOT);
    }
}
