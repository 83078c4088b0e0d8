package io.ottla.tiernode;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.limits.Capability;
import io.ottla.storage.PartitionFolder;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** Adopts what the store has of this cluster and its journal has forgotten (safety rule T13): newer manifests, whole topics, and schemas. */
record InPlaceRestore(TierContext context, StatusCollector statuses, Optional<String> topic, boolean acceptsLoss)
        implements Job.Work {

    @Override
    public void run(Job job, ObjectStore store, Keys keys) throws IOException {
        TopicRestore topics = new TopicRestore(context, job, store);
        Restorer restorer = topics.restorer(topic.isEmpty());
        Map<TopicPartition, TierStatus.PartitionRow> rows = statuses.collect(topic).join().partitions().stream()
                .collect(Collectors.toMap(row -> new TopicPartition(row.topic(), row.partition()), row -> row));
        List<TopicImage> known = context.tieredTopics(topic);
        Map<TopicIdPartition, FoundPartition> inStore = TierContext.lookAt(
                known,
                job,
                id -> restorer.partition(keys.partition(id), id.partition()).outline());
        for (TopicImage one : known) {
            if (topics.hasOtherOwner(one)) {
                continue;
            }
            if (Purge.isMarked(store, keys.topic(one.id()))) {
                job.fail("topic", one.name(), "the store says that it was deleted; delete it here too");
                continue;
            }
            boolean fits = true;
            for (TopicIdPartition id : TierContext.partitions(one)) {
                FoundPartition found = Objects.requireNonNull(inStore.get(id));
                fits &= !adopt(topics, id, found, Optional.ofNullable(rows.get(id.topicPartition())));
            }
            if (store.folders(keys.topic(one.id()))
                    .contains(String.valueOf(one.partitions().size()))) {
                job.fail(
                        "topic",
                        one.name(),
                        "the store has more partitions of it; add them, then run the command again");
            } else if (fits) {
                job.add(JobReport.Outcome.OK, "topic", one.name(), "the store is not ahead");
            }
        }
        List<FoundTopic> forgotten = restorer.topics(
                restorer.unknownFolders(keys, () -> context.image().tiers()),
                name -> topic.map(name::equals).orElse(true));
        RestorePoint point = RestorePoint.of(new SavedStates(store, keys), "");
        for (FoundTopic one : forgotten) {
            if (one.isBackup() && context.image().topics().topic(one.name()).isPresent()) {
                job.skip(
                        "folder",
                        one.folder(),
                        "it holds a forgotten backup of " + one.name() + "; delete it when nothing needs it");
            } else {
                topics.restore(point.withAdopted(one), true, Shortfall.withoutState(acceptsLoss), point);
            }
        }
        if (job.hasChanges()) {
            job.note(
                    "groups",
                    "",
                    "their offsets stay as they are. If those come from a backup, jobs write the adopted records a second time; "
                            + "'ottla group reset' moves a group ahead");
        }
        if (job.hasChanges() && !context.hasRepairLevel()) {
            job.note(
                    "cluster",
                    "",
                    "restart the brokers afterwards, one by one: until then one of version 0.2.0 may hand out producer ids a second time");
        }
        restoreSchemas(topics, new SavedStates(store, keys));
        if (topic.isPresent() && known.isEmpty() && forgotten.isEmpty()) {
            job.fail("topic", topic.get(), "it is not tiered, and the store has nothing of it");
        }
    }

    private void restoreSchemas(TopicRestore topics, SavedStates states) throws IOException {
        Job job = topics.job();
        try (Admin admin = context.openAdmin(job)) {
            SavedSchemas registry = new SavedSchemas(context, admin);
            boolean forgot = topic.isEmpty()
                    && new LaterSchemas(registry, states, job)
                            .restore(context.image().tiers().storeId().orElseThrow(), acceptsLoss);
            if (forgot || job.hasChanges()) {
                if (job.executes && context.image().allows(Capability.RESTORE_ORIGINS)) {
                    topics.ask(
                            "cluster",
                            "",
                            new TierChange.SkipAhead(context.broker().clock().millis()));
                }
                registry.skipIds(job, states, states.newest(note -> job.note("state", "", note)), true);
            }
        }
    }

    /** Whether the store and the journal disagree. The next version alone may be a round under way, or a deposed leader's. */
    private boolean adopt(
            TopicRestore topics,
            TopicIdPartition id,
            FoundPartition found,
            Optional<TierStatus.PartitionRow> ofLeader) {
        boolean leaderRefuses = ofLeader.filter(
                        row -> Blockage.Reason.AHEAD.label().equals(row.blocked()))
                .isPresent();
        Optional<Long> dropped = ofLeader.map(TierStatus.PartitionRow::dropped);
        TierPointer here = context.pointer(id);
        String name = id.topicPartition().toString();
        boolean nextCounts = leaderRefuses || (dropped.isEmpty() && mayBeForgotten(id, here, found));
        if (found.pointer().version() <= here.version() + (nextCounts ? 0 : 1)) {
            if (leaderRefuses) {
                topics.job()
                        .fail(
                                "partition",
                                name,
                                "the store has no newer manifest that is whole; 'ottla tier check' says what it lacks");
                topics.notes(id.topic(), found);
            }
            return leaderRefuses;
        }
        if (found.state() == FoundPartition.State.INCOMPLETE) {
            topics.notes(id.topic(), found);
            return true;
        }
        if (!acceptsLoss && wouldExpire(topics.job(), id, found)) {
            return true;
        }
        TierChange change = new TierChange.Adopt(
                id.topicId(), id.partition(), here.version(), found.pointer(), found.highestEpoch());
        if (!topics.job().executes || topics.ask("partition", name, change)) {
            topics.job()
                    .changed(
                            "partition",
                            name,
                            "the store ends at offset " + found.pointer().next() + ", and the metadata knew "
                                    + here.next());
            warnOfLoss(topics.job(), name, dropped);
        }
        topics.notes(id.topic(), found);
        return true;
    }

    /** Only a leader that has compared its log with such a manifest can tell that nothing is missing. */
    private boolean mayBeForgotten(TopicIdPartition id, TierPointer here, FoundPartition found) {
        int leaderEpoch = context.image()
                .topics()
                .topic(id.topicId())
                .flatMap(one -> one.partition(id.partition()))
                .orElseThrow()
                .leaderEpoch();
        return found.pointer()
                .manifest()
                .flatMap(name -> Stamp.of(name.key()))
                .filter(stamp -> StoreHistory.mayBeForgotten(here, leaderEpoch, stamp.version(), stamp.leaderEpoch()))
                .isPresent();
    }

    /** Whether the metadata has a shorter retention than the manifest, which would delete what is adopted. The job is told so. */
    private boolean wouldExpire(Job job, TopicIdPartition id, FoundPartition found) {
        MetadataImage image = context.image();
        Map<String, String> here = TopicFacts.of(
                        image,
                        image.topics().topic(id.topicId()).orElseThrow(),
                        context.broker().settings().get())
                .settings();
        Map<String, String> stored = found.manifest().orElseThrow().topic().settings();
        String longer = Stream.of("retention.ms", "retention.bytes")
                .filter(name -> stored.containsKey(name) && limit(stored, name) > limit(here, name))
                .map(name -> " --config " + name + "=" + stored.get(name))
                .collect(Collectors.joining());
        if (!longer.isEmpty()) {
            job.fail(
                    "partition",
                    id.topicPartition().toString(),
                    "its retention was longer in the store than it is here. Run 'ottla topic alter " + id.topic()
                            + longer + "' first, or add --accept-loss to let its records expire");
        }
        return !longer.isEmpty();
    }

    private static long limit(Map<String, String> settings, String name) {
        long value = Long.parseLong(settings.getOrDefault(name, "-1").strip());
        return value < 0 ? Long.MAX_VALUE : value;
    }

    /** Safety rule R12. */
    private static void warnOfLoss(Job job, String partition, Optional<Long> dropped) {
        String loss = dropped.map(count ->
                        "this drops " + Job.count(count, "record") + " that the leader has and the store lacks")
                .orElse(
                        "its leader has not compared its log with the store, so this may drop records that the store lacks");
        if (dropped.orElse(1L) > 0) {
            job.note(
                    "partition",
                    partition,
                    loss + ". Each replica keeps them in its log directory, in a folder " + partition
                            + ".*-stray, for ottla.unclaimed.logs.retention.ms. " + PartitionFolder.HOW_TO_READ_STRAY);
        }
    }
}
