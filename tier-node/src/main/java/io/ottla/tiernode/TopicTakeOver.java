package io.ottla.tiernode;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Inheritance;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.restore.SideBySide;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes restored topics own the lost cluster's objects, so that they go as they expire. It takes none that was not restored (safety rule R12).
 *
 * @param stopped whether the operator vouches that the lost cluster does not run
 */
record TopicTakeOver(TierContext context, String from, Optional<String> topic, boolean stopped) implements Job.Work {

    @Override
    public void run(Job job, ObjectStore store, Keys keys) throws IOException {
        Optional<String> sign = signOfLife(
                context,
                new SavedStates(store, new Keys(from))
                        .newestExcept(
                                context.image().tiers().storeId().orElse(""), note -> job.note("state", "", note)));
        if (sign.isPresent() && !stopped) {
            job.fail(
                    "cluster",
                    from,
                    sign.get() + ". Try again later, or add --stopped if you know that it never runs again");
            if (job.executes) {
                return;
            }
        }
        TopicRestore topics = new TopicRestore(context, job, store);
        Restorer restorer = topics.restorer(false);
        Set<String> owned = context.image().tiers().topics().values().stream()
                .flatMap(one -> one.adopted().stream())
                .collect(Collectors.toSet());
        List<TopicImage> owners = context.tieredTopics(topic).stream()
                .filter(one -> context.image().tiers().topic(one.id()).adopted().stream()
                        .anyMatch(folder -> folder.startsWith(from + "/")))
                .toList();
        for (TopicImage one : owners) {
            Indexes.uncached(store)
                    .otherOwner(
                            keys.clusterId(),
                            context.image().tiers().topic(one.id()).adopted())
                    .ifPresentOrElse(
                            why -> job.fail("topic", one.name(), why),
                            () -> job.skip("topic", one.name(), "it owns its objects already"));
        }
        List<FoundTopic> found = restorer.topics(
                context.lostFolders(restorer, from).stream()
                        .filter(folder -> !owned.contains(folder))
                        .toList(),
                name -> topic.map(name::equals).orElse(true));
        if (found.isEmpty() && owners.isEmpty()) {
            job.fail(
                    "cluster",
                    from,
                    context.nothingOf(
                            from, "the store has no such cluster or topic; 'ottla tier restore' lists its clusters"));
        }
        RestorePoint point = RestorePoint.of(
                new SavedStates(store, new Keys(from)),
                context.image().tiers().storeId().orElse(""));
        for (FoundTopic one : found) {
            Optional<TopicImage> existing =
                    context.tieredTopics(Optional.of(one.name())).stream().findAny();
            if (existing.isPresent()) {
                take(topics, point.withAdopted(one), existing.get());
            } else {
                job.skip(
                        "topic",
                        one.name(),
                        "this cluster has no such tiered topic. Its folder " + one.folder()
                                + " stays; delete that when nothing needs it");
            }
        }
        if (job.executes) {
            // A quiet topic gets no new manifest, so only the state tells a later restore what it owns.
            StateSaver.save(context, store, keys);
        }
    }

    /** A cluster that runs saves its state at an interval. This cluster's setting stands for the other's. */
    static Optional<String> signOfLife(TierContext context, Optional<StateIndex> newest) {
        long intervalMs = context.broker().settings().get().getLong(StateSaver.INTERVAL);
        return newest.map(index -> Math.max(0, context.broker().clock().millis() - index.savedMs()))
                .filter(ageMs -> ageMs / 2 < intervalMs)
                .map(ageMs -> "it saved its state " + ageMs / 1_000 + " s ago, so it may still run");
    }

    static void take(TopicRestore topics, FoundTopic found, TopicImage existing) throws IOException {
        Job job = topics.job();
        if (!topics.context().hasRepairLevel()) {
            job.fail("topic", found.name(), TierContext.needsRepairLevel("taking over a restored topic"));
            return;
        }
        if (!topics.namesOwner(found, true)) {
            return;
        }
        TieredTopic tiered = topics.context().image().tiers().topic(existing.id());
        if (!found.incomplete().isEmpty() || !TopicRestore.continues(existing, tiered, found)) {
            job.fail(
                    "topic",
                    found.name(),
                    "it was not restored from that cluster, or the store has changed since; is that cluster still running?");
            return;
        }
        long expiredBytes = 0;
        List<Inheritance> inheritances = SideBySide.ofNode()
                .all(
                        found.partitions(),
                        old -> Inheritance.of(topics.store(), tiered.pointer(old.partition()), old.pointer()));
        for (FoundPartition old : found.partitions()) {
            Inheritance inheritance = inheritances.get(old.partition());
            if (inheritance.unrestored().isPresent()) {
                job.fail(
                        "partition",
                        found.name() + "-" + old.partition(),
                        "the store has records from offset "
                                + inheritance.unrestored().getAsLong()
                                + " on that were not restored; is the old cluster still running?");
                return;
            }
            expiredBytes += inheritance.expiredBytes();
        }
        if (job.executes) {
            found.markTakenOver(topics.store(), topics.context().node().clusterId());
        }
        if (!job.executes
                || topics.ask("topic", found.name(), new TierChange.TakeOver(existing.id(), found.folders()))) {
            job.did(
                    "topic",
                    found.name(),
                    "it owns the folder " + found.folder() + ", and deletes " + Job.count(expiredBytes, "byte")
                            + " of records that have expired since its restore");
        }
    }
}
