package io.ottla.tiernode.save;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.job.UnfinishedRestores;
import io.ottla.tiernode.status.StatusCollector;
import io.ottla.tiernode.status.TierStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Brings into the store what the tiered and backed-up topics have when it begins, and then saves the state. A restore then lacks only what came later. */
public record Flush(TierContext context, StatusCollector statuses, Optional<String> topic) implements Job.Work {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The flush is requested again at this interval, because a new leader has not heard of it. */
    private static final long ASK_EVERY_MS = 5_000;

    /** The job reports a partition as failed when it stays blocked for this long. */
    private static final long BLOCKED_TIMEOUT_MS = 20_000;

    @Override
    public void run(Execution on) throws IOException {
        Job job = on.job();
        List<TopicImage> topics = context.storedTopics(topic).stream()
                .filter(one -> !context.isTiered(one) || copies(job, one))
                .toList();
        Map<TopicIdPartition, Long> ends = offsets(on, topics, OffsetSpec.latest());
        Map<TopicIdPartition, Long> starts = offsets(
                on,
                topics.stream()
                        .filter(one -> !context.isTiered(one) && ends.keySet().containsAll(TierContext.partitions(one)))
                        .toList(),
                OffsetSpec.earliest());
        Predicate<TopicIdPartition> isStored = id -> context.pointer(id).next() >= ends.getOrDefault(id, Long.MAX_VALUE)
                && (!starts.containsKey(id)
                        || context.pointer(id)
                                .manifest()
                                .filter(name -> name.start() >= starts.get(id))
                                .isPresent());
        Map<TopicIdPartition, Long> waiting = new HashMap<>(ends);
        Map<TopicPartition, Long> blockedSinceMs = new HashMap<>();
        long askAtMs = Uptime.ms();
        while (true) {
            waiting.keySet().removeIf(isStored);
            if (waiting.isEmpty()) {
                break;
            }
            if (Uptime.ms() >= askAtMs) {
                giveUpBlocked(job, waiting, blockedSinceMs);
                askAtMs = Uptime.ms() + ASK_EVERY_MS;
            }
            job.requireCaller();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        List<TopicImage> stored = topics.stream()
                .filter(one -> TierContext.partitions(one).stream().allMatch(isStored))
                .toList();
        Map<TopicIdPartition, PartitionCheck> checks = context.check(stored, job, on.store(), false);
        stored.stream()
                .filter(one -> isWhole(job, checks, one))
                .forEach(one -> job.add(
                        JobReport.Outcome.DONE,
                        "topic",
                        one.name(),
                        "the store has all records from before this command"));
        MetadataImage image = context.image();
        long untiered = image.topics().all().stream()
                .filter(one -> StateSaver.isLostWithTheCluster(image, one)
                        && !(context.backsUp() && BackupSettings.isState(one.name())))
                .count();
        if (topic.isEmpty() && untiered > 0) {
            job.note(
                    "topics",
                    "",
                    "the store has nothing of " + Job.count(untiered, context.backsUp() ? "topic" : "untiered topic"));
        }
        image.topics().all().stream()
                .filter(one -> topic.map(one.name()::equals).orElse(true))
                .forEach(one -> requireOwnCopy(job, image.tiers(), one, on.keys()));
        if (topic.isEmpty()) {
            new UnfinishedRestores(on).requireNone();
        }
        StateSaver.save(context, on.store(), on.keys());
        job.add(
                JobReport.Outcome.DONE,
                "state",
                "",
                "offsets, schemas, quotas" + (context.backsUp() ? ", ACLs, settings and links" : " and ACLs")
                        + " are saved");
    }

    /** An operator deletes a lost cluster's folder after a flush, so that folder must not have a topic's only copy (safety rule D6). */
    private void requireOwnCopy(Job job, TiersImage tiers, TopicImage one, Keys keys) {
        TopicBackup backup = tiers.backup(one.id());
        boolean isOfAnother = backup.origin()
                .filter(origin -> !origin.folder().startsWith(keys.clusterId() + "/"))
                .isPresent();
        if (!backup.loads().isEmpty()) {
            job.fail("topic", one.name(), "it still loads its records from the store");
        } else if (isOfAnother && !context.backsUp() && !context.isTiered(one)) {
            job.fail(
                    "topic",
                    one.name(),
                    "its only copy is in the folder that it was restored from; set ottla.backup.enable=true, and flush again");
        }
    }

    /** Whether the store has all objects of a topic. A pointer says what was uploaded, and only a listing shows what is there. */
    private static boolean isWhole(Job job, Map<TopicIdPartition, PartitionCheck> checks, TopicImage one) {
        boolean whole = true;
        for (TopicIdPartition id : TierContext.partitions(one)) {
            for (String fault : Objects.requireNonNull(checks.get(id)).faults()) {
                job.fail("partition", id.topicPartition().toString(), fault);
                whole = false;
            }
        }
        return whole;
    }

    private boolean copies(Job job, TopicImage one) {
        boolean copies = context.logConfig(one).tier().copies();
        if (!copies) {
            job.fail("topic", one.name(), "it copies nothing, because remote.log.copy.disable is true");
        }
        return copies;
    }

    private static Map<TopicIdPartition, Long> offsets(Execution on, List<TopicImage> topics, OffsetSpec which)
            throws IOException {
        List<TopicIdPartition> ids = topics.stream()
                .flatMap(one -> TierContext.partitions(one).stream())
                .toList();
        Map<TopicPartition, Long> found = TierContext.offsets(
                on.admin(), ids.stream().map(TopicIdPartition::topicPartition).toList(), which, TierContext.TIMEOUT);
        Map<TopicIdPartition, Long> offsets = new HashMap<>();
        for (TopicIdPartition id : ids) {
            Optional.ofNullable(found.get(id.topicPartition()))
                    .ifPresentOrElse(
                            offset -> offsets.put(id, offset),
                            () -> on.job()
                                    .fail("partition", id.topicPartition().toString(), "no leader tells its end"));
        }
        return offsets;
    }

    /** Asks the leaders of the waiting partitions again, and fails those that have long been blocked. */
    private void giveUpBlocked(Job job, Map<TopicIdPartition, Long> waiting, Map<TopicPartition, Long> blockedSinceMs) {
        Map<TopicPartition, String> reasons = new HashMap<>();
        TierStatus status = statuses.flush(topic).join();
        for (TierStatus.PartitionRow row : status.partitions()) {
            TopicPartition partition = new TopicPartition(row.topic(), row.partition());
            if (row.blocked() != null) {
                reasons.put(partition, Objects.requireNonNullElse(row.reason(), row.blocked()));
            }
        }
        Set<Uuid> stored =
                context.storedTopics(topic).stream().map(TopicImage::id).collect(Collectors.toSet());
        Map<String, String> ofBackup = status.backupProblems();
        for (TopicIdPartition id : waiting.keySet()) {
            if (!stored.contains(id.topicId())) {
                reasons.put(id.topicPartition(), "it was deleted or switched off meanwhile");
            } else if (ofBackup.containsKey(id.topic())) {
                reasons.putIfAbsent(id.topicPartition(), ofBackup.get(id.topic()));
            }
        }
        blockedSinceMs.keySet().retainAll(reasons.keySet());
        for (TopicIdPartition id : List.copyOf(waiting.keySet())) {
            String reason = reasons.get(id.topicPartition());
            if (reason != null
                    && Uptime.ms() - blockedSinceMs.computeIfAbsent(id.topicPartition(), first -> Uptime.ms())
                            >= BLOCKED_TIMEOUT_MS) {
                waiting.remove(id);
                job.fail(
                        "partition",
                        id.topicPartition().toString(),
                        "the store lacks the offsets from "
                                + context.pointer(id).next() + " on: " + reason);
            }
        }
    }
}
