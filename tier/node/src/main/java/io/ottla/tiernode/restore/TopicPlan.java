package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Inheritance;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Plans the creation of a topic from what the store has of it, and the take-over of its objects. Pure. */
record TopicPlan(Survey.Here here, Wish wish, Plan plan) {
    /** Whether the cluster has the topic's records after these steps. */
    boolean create(Survey.Topic surveyed) {
        FoundTopic topic = surveyed.found();
        boolean takeOver = wish.takeOver() && !topic.isBackup();
        Optional<TopicImage> existing = here.image().topics().topic(topic.name());
        if (existing.isPresent()) {
            return acceptExisting(surveyed, existing.get(), takeOver);
        }
        if (!isReadable(topic) || !isComplete(surveyed) || !namesOwner(topic, takeOver)) {
            return false;
        }
        int wanted = topic.newest().topic().replicationFactor();
        int replicas = Math.min(wanted, here.image().brokers().size());
        Action create = new Action.Ask(surveyed.create().apply(topic.restore(takeOver, replicas)));
        plan.restore(
                "topic",
                topic.name(),
                Job.count(topic.partitions().size(), "partition") + ", " + Job.count(topic.offsets(), "offset")
                        + (takeOver ? "; this cluster owns its objects" : ""),
                takeOver ? new Action[] {mark(topic), create} : new Action[] {create});
        surveyed.whole()
                .ifPresent(whole -> plan.note(
                        "topic",
                        topic.name(),
                        whole.toEpochMilli() <= 0 && topic.isBackup()
                                ? "its first copy was unfinished, so its newer records are lost"
                                : "it is whole up to " + whole + "; later records may be lost"));
        if (!topic.needs().isEmpty()) {
            plan.note("topic", topic.name(), "it also needs the folders " + String.join(", ", topic.needs()));
        }
        warnOfExpiry(topic);
        if (replicas < wanted) {
            plan.note(
                    "topic",
                    topic.name(),
                    "it had " + wanted + " replicas, and this cluster has " + Job.count(replicas, "broker"));
        }
        topic.partitions().forEach(one -> notes(topic.name(), one));
        return true;
    }

    private Action mark(FoundTopic topic) {
        return on -> topic.markTakenOver(on.store(), here.clusterId());
    }

    /** Whether the nodes could decrypt it, and load all of a backup's copy. If not, the plan says why. */
    boolean isReadable(FoundTopic topic) {
        List<FoundPartition> damaged = topic.partitions().stream()
                .filter(one -> topic.isBackup() && one.state() == FoundPartition.State.DAMAGED)
                .toList();
        if (!topic.keyIds().stream().allMatch(here.backup().keys()::has)) {
            wish.tellOfKey(plan, "topic", topic.name(), here.backup());
        } else if (!damaged.isEmpty()) {
            damaged.forEach(one ->
                    one.notes().forEach(note -> plan.fail("partition", topic.name() + "-" + one.partition(), note)));
            plan.fail(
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

    /** Safety rule T14. A leader gives every partition a manifest at once, also an empty one. */
    private boolean isComplete(Survey.Topic surveyed) {
        FoundTopic topic = surveyed.found();
        if (!topic.incomplete().isEmpty()) {
            topic.incomplete().forEach(one -> notes(topic.name(), one));
            plan.fail("topic", topic.name(), "it is not created, because it would lack records that the store has");
            return false;
        }
        boolean whole = true;
        for (int number = 0;
                number
                        < Math.max(
                                surveyed.onceEnded().size(), topic.partitions().size());
                number++) {
            long once =
                    number < surveyed.onceEnded().size() ? surveyed.onceEnded().get(number) : 0;
            long end = number < topic.partitions().size()
                            && topic.partitions().get(number).manifest().isPresent()
                    ? topic.partitions().get(number).pointer().next()
                    : -1;
            if (end < once) {
                whole = false;
                wish.tellOfLack(
                        plan,
                        "partition",
                        topic.name() + "-" + number,
                        end < 0
                                ? "the store has nothing of it, so its offsets would begin at 0 again"
                                : "the store lacks the offsets " + end + " to " + (once - 1) + ", which it once had");
            }
        }
        if (!whole && !wish.acceptsLoss()) {
            plan.fail("topic", topic.name(), "it is not created, because the store is not whole");
        }
        return whole || wish.acceptsLoss();
    }

    /** Tells if another cluster has taken the topic over (safety rule D2). Returns whether the work may go on. */
    private boolean namesOwner(FoundTopic topic, boolean takeOver) {
        Optional<String> rival = topic.mark().flatMap(mark -> mark.rivalOf(here.clusterId(), topic.folders()));
        if (rival.isPresent()) {
            String taken = "the cluster " + rival.get()
                    + " has taken its objects over, and deletes them when they expire or it deletes the topic";
            if (takeOver) {
                plan.fail(
                        "topic",
                        topic.name(),
                        taken + ". If that cluster is lost, restore with --from " + rival.get()
                                + ". If it is gone and you need none of its records, delete "
                                + Keys.takeOver(topic.folder()));
                return false;
            }
            plan.note("topic", topic.name(), taken + ". Its newer records come only with --from " + rival.get());
        } else if (topic.mark().filter(mark -> mark.owner().isEmpty()).isPresent()) {
            plan.note(
                    "topic",
                    topic.name(),
                    "a cluster has taken its objects over before, and the store does not say which. If that one still runs, it deletes them as they expire");
        }
        return true;
    }

    private void warnOfExpiry(FoundTopic topic) {
        Map<String, String> settings = topic.newest().topic().settings();
        long retentionMs =
                Long.parseLong(settings.getOrDefault("retention.ms", "-1").strip());
        if (retentionMs >= 0
                && !"compact".equals(settings.get("cleanup.policy"))
                && here.nowMs() - topic.newest().writtenMs() > retentionMs) {
            plan.note(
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
                        plan.add(whole ? JobReport.Outcome.NOTE : JobReport.Outcome.FAILED, "partition", name, note));
        if (found.state() == FoundPartition.State.DAMAGED) {
            plan.fail(
                    "partition",
                    name,
                    "reading the damaged offsets fails until their objects are back in the store, or 'ottla tier repair' has given them up. If they are the newest, the partition serves nobody until then");
        }
    }

    private boolean acceptExisting(Survey.Topic surveyed, TopicImage existing, boolean takeOver) {
        FoundTopic topic = surveyed.found();
        TieredTopic tiered = here.image().tiers().topic(existing.id());
        boolean owned = tiered.adopted().contains(topic.folder());
        if (topic.folder().equals(new Keys(here.clusterId()).topic(existing.id()))) {
            plan.fail(
                    "topic",
                    topic.name(),
                    "the metadata has forgotten that it is tiered. Run 'ottla topic alter " + topic.name()
                            + " --config remote.storage.enable=true', then run the command again");
            return false;
        }
        if (topic.isBackup() ? !isLoadedFrom(here.image(), topic) : !owned && !continues(existing, tiered, topic)) {
            plan.fail(
                    "topic",
                    topic.name(),
                    "this cluster has another topic of that name; delete it first, if its records may go");
            return false;
        }
        plan.skip("topic", topic.name(), "it is restored already");
        topic.partitions().stream()
                .filter(one -> !topic.isBackup()
                        && one.state() == FoundPartition.State.DAMAGED
                        && !surveyed.mended().contains(one.partition()))
                .forEach(one -> notes(topic.name(), one));
        if (takeOver && !owned) {
            takeOver(surveyed, existing);
        }
        return true;
    }

    /** Whether the cluster's topic of that name was restored from this copy. */
    static boolean isLoadedFrom(MetadataImage image, FoundTopic copy) {
        return image.topics()
                .topic(copy.name())
                .flatMap(topic -> image.tiers().backup(topic.id()).origin())
                .filter(origin -> origin.folder().equals(copy.folder()))
                .isPresent();
    }

    /** Makes a restored topic own the objects. It takes none that was not restored (safety rule R12). */
    void takeOver(Survey.Topic surveyed, TopicImage existing) {
        FoundTopic found = surveyed.found();
        if (!namesOwner(found, true)) {
            return;
        }
        if (surveyed.inheritances().isEmpty()) {
            plan.fail(
                    "topic",
                    found.name(),
                    "it was not restored from that cluster, or the store has changed since; is that cluster still running?");
            return;
        }
        for (int number = 0; number < surveyed.inheritances().size(); number++) {
            OptionalLong unrestored = surveyed.inheritances().get(number).unrestored();
            if (unrestored.isPresent()) {
                plan.fail(
                        "partition",
                        found.name() + "-" + number,
                        "the store has records from offset " + unrestored.getAsLong()
                                + " on that were not restored; is the old cluster still running?");
                return;
            }
        }
        long expiredBytes = surveyed.inheritances().stream()
                .mapToLong(Inheritance::expiredBytes)
                .sum();
        plan.change(
                "topic",
                found.name(),
                "it owns the folder " + found.folder() + ", and deletes " + Job.count(expiredBytes, "byte")
                        + " of records that have expired since its restore",
                mark(found),
                new Action.Ask(new TierChange.TakeOver(existing.id(), found.folders())));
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
}
