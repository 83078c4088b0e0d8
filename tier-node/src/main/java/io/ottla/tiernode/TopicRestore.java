package io.ottla.tiernode;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.TierSwitch;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.limits.Capability;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.restore.SideBySide;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** Creates topics from what the store has of them. Blocks. */
record TopicRestore(TierContext context, Job job, ObjectStore store) {

    /** A restorer that tells the job what it sees. A folder without a manifest has no name, so it fails only a restore of all topics. */
    Restorer restorer(boolean ofAllTopics) {
        return new Restorer(
                store,
                SideBySide.ofNode(),
                found -> {
                    job.sawPartition();
                    return found.outline();
                },
                (folder, why) -> job.skip("folder", folder, why),
                (folder, why) -> job.add(
                        ofAllTopics ? JobReport.Outcome.FAILED : JobReport.Outcome.SKIPPED, "folder", folder, why));
    }

    /** Whether the cluster has the topic's records afterwards, or would have them. */
    boolean restore(FoundTopic topic, boolean takeOver, Shortfall shortfall, RestorePoint point) throws IOException {
        return restore(topic, takeOver, shortfall, point, UnaryOperator.identity());
    }

    /** The same; {@code amend} changes what the controller is asked for. */
    boolean restore(
            FoundTopic topic,
            boolean takesOver,
            Shortfall shortfall,
            RestorePoint point,
            UnaryOperator<TierChange.Restore> amend)
            throws IOException {
        boolean takeOver = takesOver && !topic.isBackup();
        Optional<TopicImage> existing = context.image().topics().topic(topic.name());
        if (existing.isPresent()) {
            return acceptExisting(topic, existing.get(), takeOver);
        }
        if (topic.isBackup() && !canLoad(topic, shortfall)) {
            return false;
        }
        if (!topic.incomplete().isEmpty()) {
            topic.incomplete().forEach(one -> notes(topic.name(), one));
            job.fail("topic", topic.name(), "it is not created, because it would lack records that the store has");
            return false;
        }
        if (!shortfall.allows(job, topic)) {
            job.fail("topic", topic.name(), "it is not created, because the store is not whole");
            return false;
        }
        if (!namesOwner(topic, takeOver)) {
            return false;
        }
        if (job.executes && takeOver) {
            topic.markTakenOver(store, context.node().clusterId());
        }
        MetadataImage image = context.image();
        int wanted = topic.newest().topic().replicationFactor();
        int replicas = Math.min(wanted, image.brokers().size());
        if (job.executes && !ask("topic", topic.name(), amend.apply(topic.restore(takeOver, replicas)))) {
            return false;
        }

        job.changed(
                "topic",
                topic.name(),
                Job.count(topic.partitions().size(), "partition") + ", " + Job.count(topic.offsets(), "offset")
                        + (takeOver ? "; this cluster owns its objects" : ""));
        Instant whole = point.wholeUntil(topic);
        job.note(
                "topic",
                topic.name(),
                whole.toEpochMilli() <= 0 && topic.isBackup()
                        ? "its first copy was unfinished, so its newer records are lost"
                        : "it is whole up to " + whole + "; later records may be lost");
        if (!topic.needs().isEmpty()) {
            job.note("topic", topic.name(), "it also needs the folders " + String.join(", ", topic.needs()));
        }
        warnOfExpiry(topic);
        if (replicas < wanted) {
            job.note(
                    "topic",
                    topic.name(),
                    "it had " + wanted + " replicas, and this cluster has " + Job.count(replicas, "broker"));
        }
        topic.partitions().forEach(one -> notes(topic.name(), one));
        return true;
    }

    /** Whether the leaders could load all of a backup's copy. If not, the job is told why. */
    private boolean canLoad(FoundTopic topic, Shortfall shortfall) {
        String keyId = topic.newest().topic().backup().orElseThrow().keyId();
        List<FoundPartition> damaged = topic.partitions().stream()
                .filter(one -> one.state() == FoundPartition.State.DAMAGED)
                .toList();
        if (!context.image().allows(Capability.BACKUP)) {
            job.fail("topic", topic.name(), TierSwitch.BACKUP_LEVEL_TOO_LOW);
        } else if (!keyId.isEmpty() && !keyId.equals(context.backup().keyId())) {
            shortfall.tellOfKey(job, "topic", topic.name(), context.backup());
        } else if (!damaged.isEmpty()) {
            damaged.forEach(one ->
                    one.notes().forEach(note -> job.fail("partition", topic.name() + "-" + one.partition(), note)));
            job.fail(
                    "topic",
                    topic.name(),
                    "it is not created. Complete the copy of the store, or give the lost offsets up with 'ottla tier repair --from "
                            + Keys.clusterOf(topic.folder()) + " --folder " + topic.folder() + " --topic "
                            + topic.name() + "'");
        } else {
            return true;
        }
        return false;
    }

    /** Tells the job if another cluster has taken the topic over (safety rule D2). Returns whether the work may go on. */
    boolean namesOwner(FoundTopic topic, boolean takeOver) {
        Optional<String> rival =
                topic.mark().flatMap(mark -> mark.rivalOf(context.node().clusterId(), topic.folders()));
        if (rival.isPresent()) {
            String taken = "the cluster " + rival.get()
                    + " has taken its objects over, and deletes them when they expire or it deletes the topic";
            if (takeOver) {
                job.fail(
                        "topic",
                        topic.name(),
                        taken + ". If that cluster is lost, restore with --from " + rival.get()
                                + ". If it is gone and you need none of its records, delete "
                                + Keys.takeOver(topic.folder()));
                return false;
            }
            job.note("topic", topic.name(), taken + ". Its newer records come only with --from " + rival.get());
        } else if (topic.mark().filter(mark -> mark.owner().isEmpty()).isPresent()) {
            job.note(
                    "topic",
                    topic.name(),
                    "a cluster has taken its objects over before, and the store does not say which."
                            + " If that one still runs, it deletes them as they expire");
        }
        return true;
    }

    private void warnOfExpiry(FoundTopic topic) {
        long retentionMs = Long.parseLong(topic.newest()
                .topic()
                .settings()
                .getOrDefault("retention.ms", "-1")
                .strip());
        if (retentionMs >= 0
                && !"compact".equals(topic.newest().topic().settings().get("cleanup.policy"))
                && context.broker().clock().millis() - topic.newest().writtenMs() > retentionMs) {
            job.note(
                    "topic",
                    topic.name(),
                    "its retention.ms has passed since then, so its records expire at once. Without a take-over their objects stay");
        }
    }

    void notes(String topic, FoundPartition found) {
        String name = topic + "-" + found.partition();
        boolean whole = found.state() == FoundPartition.State.WHOLE;
        found.notes()
                .forEach(note ->
                        job.add(whole ? JobReport.Outcome.NOTE : JobReport.Outcome.FAILED, "partition", name, note));
        if (found.state() == FoundPartition.State.DAMAGED) {
            job.fail(
                    "partition",
                    name,
                    "reading the damaged offsets fails until their objects are back in the store, or 'ottla tier repair' has given them up."
                            + " If they are the newest, the partition serves nobody until then");
        }
    }

    private boolean acceptExisting(FoundTopic topic, TopicImage existing, boolean takeOver) throws IOException {
        TieredTopic tiered = context.image().tiers().topic(existing.id());
        boolean owned = tiered.adopted().contains(topic.folder());
        Keys own = new Keys(context.node().clusterId());
        if (topic.folder().equals(own.topic(existing.id()))) {
            job.fail(
                    "topic",
                    topic.name(),
                    "the metadata has forgotten that it is tiered. Run 'ottla topic alter " + topic.name()
                            + " --config remote.storage.enable=true', then run the command again");
            return false;
        }
        boolean loaded = context.image()
                .tiers()
                .backup(existing.id())
                .origin()
                .filter(origin -> origin.folder().equals(topic.folder()))
                .isPresent();
        if (topic.isBackup() ? !loaded : !owned && !continues(existing, tiered, topic)) {
            job.fail(
                    "topic",
                    topic.name(),
                    "this cluster has another topic of that name; delete it first, if its records may go");
            return false;
        }
        job.skip("topic", topic.name(), "it is restored already");
        for (FoundPartition one : topic.partitions()) {
            TopicIdPartition id = new TopicIdPartition(existing.id(), one.partition(), topic.name());
            if (one.state() == FoundPartition.State.DAMAGED
                    && !loaded
                    && !PartitionCheck.run(store, own, id, () -> context.pointer(id), false)
                            .faults()
                            .isEmpty()) {
                notes(topic.name(), one);
            }
        }
        if (takeOver && !owned) {
            TopicTakeOver.take(this, topic, existing);
        }
        return true;
    }

    /** Whether the topic was restored from the found one. Without a stored origin, only versions, offsets and epochs tell. */
    static boolean continues(TopicImage existing, TieredTopic tiered, FoundTopic found) {
        return (tiered.origin().isEmpty() || tiered.origin().contains(found.folder()))
                && found.partitions().stream().allMatch(one -> continues(existing, tiered, one));
    }

    /** A restore begins a pointer's history, and leaves it and the leader epoch above all that it has found. */
    private static boolean continues(TopicImage existing, TieredTopic tiered, FoundPartition found) {
        TierPointer here = tiered.pointer(found.partition());
        return here.history() > 0
                && here.version() >= found.pointer().version()
                && here.next() >= found.pointer().next()
                && existing.partition(found.partition())
                        .filter(one -> one.leaderEpoch() > found.highestEpoch())
                        .isPresent();
    }

    /** Whether another cluster has taken a topic of this one over; the job is told so. */
    boolean hasOtherOwner(TopicImage topic) throws IOException {
        Optional<String> why =
                Indexes.uncached(store).otherOwner(new Keys(context.node().clusterId()).topic(topic.id()));
        why.ifPresent(text -> job.fail("topic", topic.name(), text));
        return why.isPresent();
    }

    /** Whether the controller has made the change; if not, the job has the reason. */
    boolean ask(String kind, String name, TierChange change) {
        AlterTiers.Result result = context.admin()
                .get()
                .orElseThrow()
                .ask(change)
                .toCompletableFuture()
                .join();
        if (result.error() == Errors.NOT_CONTROLLER) {
            throw new IllegalStateException("the controller has not answered for " + name + "; run the command again");
        }
        if (result.error() != Errors.NONE) {
            job.fail(kind, name, result.message().isEmpty() ? result.error().message() : result.message());
        }
        return result.error() == Errors.NONE;
    }
}
