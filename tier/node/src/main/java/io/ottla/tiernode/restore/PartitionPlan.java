package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.limits.level.Capability;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.Plan;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.TierStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** Plans how a partition of this cluster gets the records that only the store has (safety rules T13 and D6). Pure. */
record PartitionPlan(Survey.Here here, Wish wish, Plan plan) {
    private static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");
    private static final String POLICY = "cleanup.policy";
    private static final String ACCEPT = ". Copy what you need of them, then add --accept-loss";

    static String differs(String topic) {
        return "its log has other records than its copy. 'ottla tier undelete --topic " + topic
                + " --as NAME' brings the copy's back, and 'ottla tier erase' gives them up";
    }

    /** Has leaders load what their logs lack of a copy. Of several copies the longest counts. Returns where those logs are to end. */
    Map<TopicPartition, Long> fill(Survey.Copy copy, List<Survey.Copy> all) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        TopicImage topic = copy.topic();
        FoundTopic found = copy.found();
        TopicPlan topics = new TopicPlan(here, wish, plan);
        for (FoundPartition one : found.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), one.partition());
            Survey.Range log = copy.logs().get(one.partition());
            long logEnd = log == null ? 0 : log.next();
            long end = one.pointer().next();
            if (one.partition() >= topic.partitions().size()) {
                plan.fail(
                        "topic",
                        topic.name(),
                        "the store has more partitions of it; add them, then run the command again");
                break;
            } else if (log == null) {
                plan.fail("partition", partition.toString(), "no leader tells its end");
            } else if (copy.differs().contains(one.partition())) {
                plan.add(
                        wish.acceptsLoss() ? JobReport.Outcome.NOTE : JobReport.Outcome.FAILED,
                        "partition",
                        partition.toString(),
                        differs(topic.name()));
            } else if (!copy.equals(longest(all, topic, one.partition()))) {
                // A longer copy fills this log.
            } else if (logEnd < one.pointer().start() && log.start() < logEnd && !wish.acceptsLoss()) {
                plan.fail(
                        "partition",
                        partition.toString(),
                        "its copy begins at offset " + one.pointer().start() + ", so the log would lose its offsets "
                                + log.start() + " to " + (logEnd - 1) + ACCEPT);
            } else if (one.state() != FoundPartition.State.WHOLE && logEnd < end) {
                topics.notes(topic.name(), one);
            } else if (logEnd < end && !here.image().allows(Capability.WHOLE_BACKUP)) {
                plan.fail(
                        "partition",
                        partition.toString(),
                        "its copy has more records than its log. Raise the level with 'ottla cluster level --raise', then run the command again");
            } else if (logEnd < end
                    && topics.isReadable(found)
                    && (wish.acceptsLoss() || !wouldExpire(new TopicIdPartition(topic.id(), partition), one))) {
                plan.restore(
                        "partition",
                        partition.toString(),
                        "its copy ends at offset " + end + ", and its log at " + logEnd,
                        new Action.Ask(
                                new TierChange.Fill(topic.id(), one.partition(), one.pointer(), one.highestEpoch())));
                ends.put(partition, end);
            }
        }
        return ends;
    }

    private static Survey.Copy longest(List<Survey.Copy> all, TopicImage topic, int number) {
        return all.stream()
                .filter(one -> one.topic().id().equals(topic.id())
                        && number < one.found().partitions().size()
                        && !one.differs().contains(number))
                .max(Comparator.comparingLong(one -> one.found().ends().get(number)))
                .orElseThrow();
    }

    /** Lets the cluster keep a folder of its own that it has forgotten in whole or in part, as it keeps any replaced copy. */
    static void retire(Survey.Here here, FoundTopic found, Plan plan) {
        TiersImage tiers = here.image().tiers();
        Tombstone known = tiers.tombstones().get(found.folderId());
        boolean forgotten = known == null
                ? !tiers.topics().containsKey(found.folderId())
                : !known.pointers().isEmpty()
                        && found.partitions().stream()
                                .anyMatch(one -> one.pointer().version()
                                        > known.pointers()
                                                .getOrDefault(one.partition(), TierPointer.NONE)
                                                .version());
        if (forgotten && found.isBackup() && here.image().allows(Capability.WHOLE_BACKUP)) {
            plan.change(
                    "folder",
                    found.folder(),
                    known == null ? "the cluster keeps it as a former copy of " + found.name() : "",
                    new Action.Ask(new TierChange.Keep(found.folderId())));
        }
    }

    /** Moves the pointers of a tiered topic to the store's newer manifests. */
    void adopt(Survey.Tiered tiered) {
        TopicImage topic = tiered.topic();
        boolean fits = true;
        for (TopicIdPartition id : TierContext.partitions(topic)) {
            fits &= !adopt(
                    id,
                    tiered.found().get(id.partition()),
                    Optional.ofNullable(tiered.rows().get(id.partition())));
        }
        if (tiered.hasMorePartitions()) {
            plan.fail(
                    "topic", topic.name(), "the store has more partitions of it; add them, then run the command again");
        } else if (fits) {
            plan.ok("topic", topic.name(), "the store is not ahead");
        }
    }

    /** Whether the store and the journal disagree. The next version alone may be a round under way, or a deposed leader's. */
    private boolean adopt(TopicIdPartition id, FoundPartition found, Optional<TierStatus.PartitionRow> ofLeader) {
        TopicPlan topics = new TopicPlan(here, wish, plan);
        boolean leaderRefuses = ofLeader.filter(
                        row -> Blockage.Reason.AHEAD.label().equals(row.blocked()))
                .isPresent();
        Optional<Long> dropped = ofLeader.map(TierStatus.PartitionRow::dropped);
        TierPointer known = here.image().tiers().topic(id.topicId()).pointer(id.partition());
        String name = id.topicPartition().toString();
        boolean nextCounts = leaderRefuses || (dropped.isEmpty() && mayBeForgotten(id, known, found));
        if (found.pointer().version() <= known.version() + (nextCounts ? 0 : 1)) {
            if (leaderRefuses) {
                plan.fail(
                        "partition",
                        name,
                        "the store has no newer manifest that is whole; 'ottla tier check' says what it lacks");
                topics.notes(id.topic(), found);
            }
            return leaderRefuses;
        }
        if (!found.pointer().totals().keyIds().stream().allMatch(here.backup().keys()::has)) {
            wish.tellOfKey(plan, "partition", name, here.backup());
        } else if (found.state() == FoundPartition.State.INCOMPLETE) {
            topics.notes(id.topic(), found);
        } else if (!wish.acceptsLoss() && known.start() < found.pointer().start() && wasCutShort(id, found)) {
            plan.fail(
                    "partition",
                    name,
                    "the store has deleted the offsets " + known.start() + " to "
                            + (found.pointer().start() - 1)
                            + ", which the retention here keeps and the disks may still have" + ACCEPT);
        } else if (wish.acceptsLoss() || !wouldExpire(id, found)) {
            plan.restore(
                    "partition",
                    name,
                    "the store ends at offset " + found.pointer().next() + ", and the metadata knew " + known.next(),
                    new Action.Ask(new TierChange.Adopt(
                            id.topicId(), id.partition(), known.version(), found.pointer(), found.highestEpoch())));
            warnOfLoss(name, dropped);
            topics.notes(id.topic(), found);
        }
        return true;
    }

    /** Only a leader that has compared its log with such a manifest can tell that nothing is missing. */
    private boolean mayBeForgotten(TopicIdPartition id, TierPointer known, FoundPartition found) {
        int leaderEpoch = here.image()
                .topics()
                .topic(id.topicId())
                .flatMap(one -> one.partition(id.partition()))
                .orElseThrow()
                .leaderEpoch();
        return found.pointer()
                .manifest()
                .flatMap(name -> Stamp.of(name.key()))
                .filter(stamp -> StoreHistory.mayBeForgotten(known, leaderEpoch, stamp.version(), stamp.leaderEpoch()))
                .isPresent();
    }

    /** Whether the metadata has a shorter retention than the manifest, which would delete what is adopted. The plan says so. */
    private boolean wouldExpire(TopicIdPartition id, FoundPartition found) {
        Map<String, String> own = settings(id);
        Map<String, String> stored = found.manifest().orElseThrow().topic().settings();
        String longer = Stream.concat(
                        RETENTION.stream()
                                .filter(name -> stored.containsKey(name) && limit(stored, name) > limit(own, name)),
                        Stream.of(POLICY)
                                .filter(name -> stored.containsKey(name)
                                        && !policies(stored).containsAll(policies(own))))
                .map(name -> " --config " + name + "=" + stored.get(name))
                .collect(Collectors.joining());
        if (!longer.isEmpty()) {
            plan.fail(
                    "partition",
                    id.topicPartition().toString(),
                    "it kept records longer in the store than it does here. Run 'ottla topic alter " + id.topic()
                            + longer + "' first, or add --accept-loss to let its records expire");
        }
        return !longer.isEmpty();
    }

    /** Whether the store's start has moved for another cause than the retention that the topic has here. */
    private boolean wasCutShort(TopicIdPartition id, FoundPartition found) {
        Map<String, String> own = settings(id);
        Map<String, String> stored = found.manifest().orElseThrow().topic().settings();
        return RETENTION.stream().allMatch(name -> limit(own, name) == Long.MAX_VALUE)
                || RETENTION.stream().anyMatch(name -> limit(stored, name) < limit(own, name));
    }

    private Map<String, String> settings(TopicIdPartition id) {
        return TopicFacts.of(
                        here.image(), here.image().topics().topic(id.topicId()).orElseThrow(), here.settings())
                .settings();
    }

    private static Set<String> policies(Map<String, String> settings) {
        return Set.copyOf(List.of(
                settings.getOrDefault(POLICY, "").toLowerCase(Locale.ROOT).split("\\s*,\\s*", -1)));
    }

    private static long limit(Map<String, String> settings, String name) {
        long value = Long.parseLong(settings.getOrDefault(name, "-1").strip());
        return value < 0 ? Long.MAX_VALUE : value;
    }

    /** Safety rule R12. */
    private void warnOfLoss(String partition, Optional<Long> dropped) {
        String loss = dropped.map(count ->
                        "this drops " + Job.count(count, "record") + " that the leader has and the store lacks")
                .orElse(
                        "its leader has not compared its log with the store, so this may drop records that the store lacks");
        if (dropped.orElse(1L) > 0) {
            plan.note(
                    "partition",
                    partition,
                    loss + ". Each replica keeps them in its log directory, in a folder " + partition
                            + ".*-stray, for ottla.unclaimed.logs.retention.ms. " + PartitionFolder.HOW_TO_READ_STRAY);
        }
    }
}
