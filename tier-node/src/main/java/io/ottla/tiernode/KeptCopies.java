package io.ottla.tiernode;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * The deleted topics and replaced copies that the backup still keeps. Blocks.
 *
 * @param copy the id of the only one that is meant
 */
record KeptCopies(TierContext context, StatusCollector statuses, Optional<String> topic, Optional<String> copy) {
    private static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");

    private record Kept(Uuid id, Tombstone tombstone, FoundTopic found) {}

    /** Those that are meant, the one that was written last first. */
    private List<Kept> find(TopicRestore topics, Keys keys) throws IOException {
        Map<String, Map.Entry<Uuid, Tombstone>> byFolder = new TreeMap<>();
        context.image().tiers().tombstones().forEach((id, tombstone) -> {
            if (tombstone.kept().isPresent() && copy.map(id.toString()::equals).orElse(true)) {
                byFolder.put(keys.topic(id), Map.entry(id, tombstone));
            }
        });
        List<Kept> kept = new ArrayList<>();
        for (FoundTopic found : topics.restorer(false)
                .all(
                        List.copyOf(byFolder.keySet()),
                        name -> topic.map(name::equals).orElse(true))) {
            Map.Entry<Uuid, Tombstone> one = Objects.requireNonNull(byFolder.get(found.folder()));
            kept.add(new Kept(
                    one.getKey(), one.getValue(), found.owning(one.getValue().adopted())));
        }
        kept.sort(Comparator.comparingLong(one -> -one.found().newest().writtenMs()));
        if (kept.isEmpty() && topic.isPresent()) {
            topics.job()
                    .fail(
                            "topic",
                            topic.get(),
                            "the backup keeps no such copy; 'ottla tier undelete' lists those that it keeps");
        }
        return kept;
    }

    private String describe(Kept kept) {
        long sinceMs = kept.found()
                .retired()
                .map(Retirement::sinceMs)
                .orElse(context.broker().clock().millis());
        long untilMs = sinceMs + Math.min(context.backup().keepMs(), Long.MAX_VALUE - sinceMs);
        return "copy " + kept.id() + ", "
                + (kept.tombstone().kept().orElseThrow() == Tombstone.Kept.DELETED ? "deleted" : "replaced") + " at "
                + Instant.ofEpochMilli(sinceMs) + ", " + Job.count(kept.found().offsets(), "offset") + ", kept until "
                + Instant.ofEpochMilli(untilMs);
    }

    /** Brings the topic back, under its own name or this one. Without a topic, it lists all. */
    Job.Work undeletion(Optional<String> as, boolean acceptsLoss) {
        return (job, store, keys) -> {
            TopicRestore topics = new TopicRestore(context, job, store);
            List<Kept> kept = find(topics, keys);
            if (topic.isEmpty()) {
                kept.forEach(one ->
                        job.add(JobReport.Outcome.OK, "topic", one.found().name(), describe(one)));
            } else if (!kept.isEmpty()) {
                kept.stream()
                        .skip(1)
                        .forEach(one ->
                                job.note("topic", topic.get(), "--copy also brings back the older " + describe(one)));
                undelete(topics, keys, kept.get(0), as.orElse(topic.get()), acceptsLoss);
            }
        };
    }

    private void undelete(TopicRestore topics, Keys keys, Kept kept, String name, boolean acceptsLoss)
            throws IOException {
        Job job = topics.job();
        if (context.image().topics().topic(name).isPresent()) {
            job.fail("topic", name, "the cluster has a topic of that name; choose another with --as");
            return;
        }
        Map<String, String> settings = kept.found().newest().topic().settings();
        List<String> limits = RETENTION.stream()
                .filter(limit -> settings.getOrDefault("cleanup.policy", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("delete")
                        && !settings.getOrDefault(limit, "-1").strip().equals("-1"))
                .toList();
        FoundTopic found =
                kept.found().as(name, limits.stream().collect(Collectors.toMap(limit -> limit, limit -> "-1")));
        job.note("topic", name, "it comes from " + describe(kept));
        if (topics.restore(
                found,
                false,
                Shortfall.of(found.folder(), kept.tombstone(), acceptsLoss),
                RestorePoint.of(new SavedStates(topics.store(), keys), ""),
                change -> change.ofKept(kept.id(), found.isBackup() ? List.of() : found.folders()))) {
            job.note("topic", name, "groups have no offsets in it; 'ottla group reset' sets them");
            if (!limits.isEmpty()) {
                job.note(
                        "topic",
                        name,
                        "nothing expires in it until you run 'ottla topic alter " + name
                                + limits.stream()
                                        .map(limit -> " --config " + limit + "=" + settings.get(limit))
                                        .collect(Collectors.joining())
                                + "'");
            }
            new Loads(context, statuses).await(job, List.of(name));
        }
    }

    /** Lets the objects of the topic's kept copies go now. */
    void erase(Job job, ObjectStore store, Keys keys) throws IOException {
        TopicRestore topics = new TopicRestore(context, job, store);
        for (Kept kept : find(topics, keys)) {
            if (!job.executes || topics.ask("topic", kept.found().name(), new TierChange.Erase(kept.id()))) {
                job.did(
                        "topic",
                        kept.found().name(),
                        "the brokers delete the objects of " + describe(kept).split(", kept until", -1)[0]);
            }
        }
    }
}
