package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.KeptCopy;
import io.ottla.tier.saved.LastState;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.Plan;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * The deleted topics and replaced copies that the backup still keeps. Blocks.
 *
 * @param copy selects only the copy with this id
 */
public record KeptCopies(Optional<String> topic, Optional<String> copy) {
    private static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");

    /** The selected copies, the most recently written first. */
    private List<FoundTopic> find(Execution on, TiersImage tiers) throws IOException {
        Wish wish = new Wish(topic, false, false, false);
        List<String> folders = tiers.tombstones().keySet().stream()
                .filter(id -> tombstone(tiers, id).kept().isPresent()
                        && copy.map(id.toString()::equals).orElse(true))
                .map(on.keys()::topic)
                .sorted()
                .toList();
        List<FoundTopic> kept = new TopicSurvey(on, wish)
                .restorer(false).all(folders, wish::includes).stream()
                        .map(one -> one.owning(tombstone(tiers, one.folderId()).adopted()))
                        .sorted(Comparator.comparingLong(one -> -one.newest().writtenMs()))
                        .toList();
        if (kept.isEmpty() && topic.isPresent()) {
            on.job()
                    .fail(
                            "topic",
                            topic.get(),
                            "the backup keeps no such copy; 'ottla tier undelete' lists those that it keeps");
        }
        return kept;
    }

    private static Tombstone tombstone(TiersImage tiers, Uuid id) {
        return Objects.requireNonNull(tiers.tombstones().get(id));
    }

    private static long sinceMs(Execution on, FoundTopic kept) {
        return kept.retired()
                .map(Retirement::sinceMs)
                .orElse(on.context().broker().clock().millis());
    }

    private static String describe(Execution on, TiersImage tiers, FoundTopic kept) {
        return "copy " + kept.folderId() + ", "
                + (tombstone(tiers, kept.folderId()).kept().orElseThrow() == Tombstone.Kept.DELETED
                        ? "deleted"
                        : "replaced")
                + " at " + Instant.ofEpochMilli(sinceMs(on, kept)) + ", " + Job.count(kept.offsets(), "offset");
    }

    private static String describeWithEnd(Execution on, TiersImage tiers, FoundTopic kept) throws IOException {
        long sinceMs = sinceMs(on, kept);
        return describe(on, tiers, kept)
                + (KeptCopy.of(
                                        kept,
                                        on.context().indexes(on.store()),
                                        on.context().image())
                                .isOnlyCopy()
                        ? ", kept until you erase it, because the topic lacks records of it"
                        : ", kept until "
                                + Instant.ofEpochMilli(
                                        sinceMs + Math.min(on.context().backup().keepMs(), Long.MAX_VALUE - sinceMs)));
    }

    /** Surveys the newest kept copy for a restore under its own name, or under {@code as}. Without a topic, lists all kept copies. */
    Optional<Survey> survey(Execution on, Optional<String> as, boolean acceptsLoss) throws IOException {
        Job job = on.job();
        Survey.Here here = Survey.Here.of(on.context());
        TiersImage tiers = here.image().tiers();
        List<FoundTopic> all = find(on, tiers);
        for (FoundTopic one : all) {
            if (topic.isEmpty()) {
                job.ok("topic", one.name(), describeWithEnd(on, tiers, one));
            } else if (!one.equals(all.get(0))) {
                job.note("topic", one.name(), "--copy also brings back the older " + describeWithEnd(on, tiers, one));
            }
        }
        if (topic.isEmpty() || all.isEmpty()) {
            return Optional.empty();
        }
        FoundTopic kept = all.get(0);
        String name = as.orElse(kept.name());
        Map<String, String> settings = kept.newest().topic().settings();
        List<String> limits = RETENTION.stream()
                .filter(limit -> settings.getOrDefault("cleanup.policy", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("delete")
                        && !settings.getOrDefault(limit, "-1").strip().equals("-1"))
                .toList();
        FoundTopic found = kept.as(name, limits.stream().collect(Collectors.toMap(limit -> limit, limit -> "-1")));
        if (here.image().topics().topic(name).isPresent() && !TopicPlan.isLoadedFrom(here.image(), found)) {
            job.fail("topic", name, "the cluster has a topic of that name; choose another with --as");
            return Optional.empty();
        }
        job.note("topic", name, "it comes from " + describeWithEnd(on, tiers, kept));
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
        Wish wish = new Wish(Optional.of(name), false, true, acceptsLoss);
        TopicSurvey topics = new TopicSurvey(on, wish);
        LastState last = LastState.read(on.store(), kept.folder(), kept.retired());
        List<Survey.Group> groups = new ArrayList<>();
        for (StatePart.Group group : last.groupsIn(name)) {
            topics.group(group, (same, offset) -> Optional.of(offset)).ifPresent(groups::add);
        }
        // Members that wait for the topic would begin where auto.offset.reset says, by default at its end.
        if (name.equals(kept.name()) && !acceptsLoss && topics.refusesMembers(groups)) {
            return Optional.empty();
        }
        for (String busy : topics.withMembers(groups)) {
            job.skip(
                    "group",
                    busy,
                    "it has members, so it gets no offsets; for those, stop them and run the command again");
            groups.removeIf(group -> group.saved().name().equals(busy));
        }
        Map<Integer, TierPointer> pointers = tombstone(tiers, kept.folderId()).pointers();
        List<Long> onceEnded = IntStream.range(
                        0,
                        pointers.keySet().stream()
                                .mapToInt(number -> number + 1)
                                .max()
                                .orElse(0))
                .mapToObj(number ->
                        pointers.getOrDefault(number, TierPointer.NONE).end())
                .toList();
        Instant whole = Instant.ofEpochMilli(Math.max(
                last.wholeMs(),
                RestorePoint.of(new SavedStates(on.store(), on.keys()), "")
                        .wholeUntil(kept)
                        .toEpochMilli()));
        Survey.Topic surveyed = topics.of(
                found,
                onceEnded,
                Optional.of(whole),
                change -> change.ofKept(kept.folderId(), found.isBackup() ? List.of() : found.folders()));
        return Optional.of(new Survey(
                here,
                wish,
                List.of(surveyed),
                List.of(),
                List.of(),
                Map.of(),
                new Survey.Groups(groups, false, true),
                Optional.empty(),
                Optional.empty()));
    }

    /** Has the brokers delete the objects of the topic's kept copies now. */
    public void erase(Execution on) throws IOException {
        TiersImage tiers = on.context().image().tiers();
        Plan plan = new Plan();
        for (FoundTopic kept : find(on, tiers)) {
            PartitionPlan.retire(Survey.Here.of(on.context()), kept, plan);
            plan.change(
                    "topic",
                    kept.name(),
                    "the brokers delete the objects of " + describe(on, tiers, kept),
                    new Action.Ask(new TierChange.Erase(kept.folderId())));
        }
        on.run(plan);
    }
}
