package io.ottla.tiernode.repair;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.restore.Chain;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.PartitionRepair;
import io.ottla.tier.restore.RepairPlan;
import io.ottla.tier.restore.RepairedManifest;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.SideBySide;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.StatusCollector;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Makes lost or damaged manifests anew: those of this cluster's topics, or those of a lost cluster before its restore. */
public record StoreRepair(TierContext context, StatusCollector statuses, StoreRepair.Wish wish) implements Job.Work {
    /**
     * What the operator has asked for.
     *
     * @param from a lost cluster
     * @param folder a folder of the topic that no manifest names
     */
    public record Wish(
            Optional<String> topic,
            Optional<String> from,
            Optional<String> folder,
            boolean records,
            boolean acceptsLoss,
            boolean lastRound) {}

    @Override
    public void run(Execution on) throws IOException {
        Job job = on.job();
        if (wish.from().isPresent()) {
            repairLost(on, wish.from().get());
            return;
        }
        for (TopicImage topic : context.tieredTopics(wish.topic())) {
            if (on.hasOtherOwner(topic)) {
                continue;
            }
            boolean whole = true;
            for (TopicIdPartition id : TierContext.partitions(topic)) {
                whole &= !repairOwn(on, topic, id);
                job.sawPartition();
            }
            if (whole) {
                job.add(JobReport.Outcome.OK, "topic", topic.name(), "its manifests and their objects are whole");
            }
        }
        renewDamagedCopies(on);
    }

    /** The log has all that a backup's copy should have, so a damaged copy is replaced and not mended. */
    private void renewDamagedCopies(Execution on) throws IOException {
        Job job = on.job();
        List<TopicImage> copied = context.storedTopics(wish.topic()).stream()
                .filter(one -> !context.isTiered(one))
                .toList();
        Map<TopicIdPartition, PartitionCheck> checks = context.check(copied, job, on.store(), wish.records());
        for (TopicImage topic : copied) {
            Optional<Copy> copy = context.image().tiers().backup(topic.id()).copy();
            if (TierContext.partitions(topic).stream()
                    .allMatch(id ->
                            Objects.requireNonNull(checks.get(id)).faults().isEmpty())) {
                job.add(JobReport.Outcome.OK, "topic", topic.name(), "its manifests and their objects are whole");
            } else {
                on.change(
                        "topic",
                        topic.name(),
                        "its damaged copy is made anew from the logs",
                        new Action.Ask(new TierChange.SwitchCopy(
                                topic.id(),
                                0,
                                Optional.empty(),
                                copy,
                                copy.map(old -> new Copy(Uuid.randomUuid(), old.keyId())),
                                false)));
            }
        }
    }

    /** Returns whether the partition needed a repair. */
    private boolean repairOwn(Execution on, TopicImage topic, TopicIdPartition id) throws IOException {
        Job job = on.job();
        String name = id.topicPartition().toString();
        TierPointer pointer = context.pointer(id);
        List<String> adopted = context.image().tiers().topic(topic.id()).adopted();
        RepairPlan plan = planner(on.store(), on.keys().partition(id))
                .ofCommitted(
                        pointer,
                        context.image()
                                .topics()
                                .topic(topic.id())
                                .orElse(topic)
                                .partitions()
                                .get(id.partition())
                                .leaderEpoch(),
                        Stream.concat(adopted.stream(), wish.folder().stream())
                                .map(folder -> folder + "/" + id.partition())
                                .toList());
        // A leader that commits deletes what the earlier manifest named.
        if (plan instanceof RepairPlan.Whole || context.pointer(id).version() != pointer.version()) {
            return !(plan instanceof RepairPlan.Whole) && again(job, name);
        }
        Optional<Long> localStart = localStart(id);
        if (plan instanceof RepairPlan.Rebuild rebuild
                && !rebuild.chain().gaps().isEmpty()) {
            adviseOnGaps(job, id, pointer, rebuild.chain(), localStart);
        }
        Optional<RepairPlan.Rebuild> agreed = agreed(job, name, plan);
        if (agreed.isPresent()) {
            TopicFacts facts = TopicFacts.of(
                    context.image(), topic, context.broker().settings().get());
            rebuild(
                    on,
                    name,
                    agreed.get(),
                    any -> new Action.Ask(new TierChange.Repair(
                                    id.topicId(),
                                    id.partition(),
                                    write(on, agreed.get(), facts, adopted, localStart.orElse(0L))))
                            .apply(on));
        }
        return true;
    }

    private static boolean again(Job job, String partition) {
        job.fail("partition", partition, "its leader has committed a manifest meanwhile; run the command again");
        return true;
    }

    private void adviseOnGaps(
            Job job, TopicIdPartition id, TierPointer pointer, Chain chain, Optional<Long> localStart) {
        String name = id.topicPartition().toString();
        if (pointer.history() > 0
                && wish.folder().isEmpty()
                && chain.gaps().get(0).first() == chain.start()) {
            job.note(
                    "partition",
                    name,
                    "if the topic was restored, its older records are in the old cluster's folder: name that with --folder");
        }
        long gapsEnd = chain.gaps().get(chain.gaps().size() - 1).next();
        localStart
                .filter(start -> start < gapsEnd)
                .ifPresent(
                        start -> job.note(
                                "partition",
                                name,
                                "the leader's disk still has the offsets from " + start
                                        + " on. They are not copied again, and can be read until the local retention removes them"));
    }

    private Optional<Long> localStart(TopicIdPartition id) {
        return statuses.collect(Optional.of(id.topic())).join().partitions().stream()
                .filter(row -> row.partition() == id.partition())
                .flatMap(row -> Stream.ofNullable(row.localStart()))
                .findAny();
    }

    private void repairLost(Execution on, String from) throws IOException {
        Job job = on.job();
        Restorer restorer = new Restorer(
                on.store(),
                SideBySide.ofNode(),
                FoundPartition::outline,
                (folder, why) -> {},
                (folder, why) -> job.add(
                        wish.topic().isEmpty() ? JobReport.Outcome.FAILED : JobReport.Outcome.NOTE,
                        "folder",
                        folder,
                        "no manifest is left to tell its topic; name it with --folder " + folder + " --topic NAME"));
        List<String> folders = context.lostFolders(restorer, from);
        SavedStates states = new SavedStates(on.store(), new Keys(from));
        Map<String, StatePart.Tiered> saved =
                states.tieredTopics(states.newestExcept(context.storeId(), note -> job.note("state", "", note)));
        if (wish.folder().isPresent() && folders.contains(wish.folder().get())) {
            String folder = wish.folder().get();
            Optional<FoundTopic> named = new Restorer(on.store())
                    .all(List.of(folder), name -> true).stream().findAny();
            repairLost(
                    on,
                    folder,
                    named.isPresent() ? named.get().newest().topic() : guessed(on, folder),
                    named.map(one -> one.newest().adopted()).orElse(List.of()),
                    Optional.ofNullable(saved.get(folder)));
            return;
        }
        List<FoundTopic> found = wish.folder().isPresent()
                ? List.of()
                : restorer.topics(
                        folders, name -> wish.topic().map(name::equals).orElse(true));
        if (found.isEmpty()) {
            job.fail("cluster", from, "the store has no such cluster, topic or folder with a manifest");
        }
        for (FoundTopic topic : found) {
            repairLost(
                    on,
                    topic.folder(),
                    topic.newest().topic(),
                    topic.newest().adopted(),
                    Optional.ofNullable(saved.get(topic.folder())));
        }
    }

    /** Without a retention, so that the restore deletes nothing on a guess. */
    private TopicFacts guessed(Execution on, String folder) throws IOException {
        int partitions = 1
                + on.store().folders(folder).stream()
                        .filter(name -> name.matches("\\d{1,6}"))
                        .mapToInt(Integer::parseInt)
                        .max()
                        .orElse(0);
        String name = wish.topic().orElseThrow();
        on.job()
                .note(
                        "topic",
                        name,
                        "its settings are lost; it gets " + Job.count(partitions, "partition")
                                + ", 3 replicas and no retention");
        return new TopicFacts(
                name,
                partitions,
                3,
                Map.of("remote.storage.enable", "true", "retention.ms", "-1", "retention.bytes", "-1"));
    }

    private void repairLost(
            Execution on, String folder, TopicFacts facts, List<String> named, Optional<StatePart.Tiered> saved)
            throws IOException {
        Job job = on.job();
        List<String> adopted = Stream.concat(named.stream(), saved.stream().flatMap(one -> one.adopted().stream()))
                .distinct()
                .toList();
        boolean whole = true;
        for (int number : IntStream.range(0, facts.partitions()).toArray()) {
            RepairPlan plan = planner(on.store(), folder + "/" + number)
                    .ofLost(
                            wish.lastRound(),
                            adopted.stream().map(other -> other + "/" + number).toList(),
                            saved.flatMap(one ->
                                            one.starts().stream().skip(number).findFirst())
                                    .orElse(Long.MAX_VALUE));
            job.sawPartition();
            whole &= plan instanceof RepairPlan.Whole;
            String name = facts.name() + "-" + number;
            Optional<RepairPlan.Rebuild> agreed = agreed(job, name, plan);
            if (agreed.isPresent()) {
                rebuild(on, name, agreed.get(), any -> write(on, agreed.get(), facts, adopted, Long.MAX_VALUE));
            }
        }
        if (whole) {
            job.add(JobReport.Outcome.OK, "topic", facts.name(), "its manifests and their objects are whole");
        }
    }

    private PartitionRepair planner(ObjectStore store, String folder) {
        return new PartitionRepair(
                store, folder, wish.records(), context.broker().clock().millis());
    }

    /** The plan if it may be carried out; if not, the job has the reason. */
    private Optional<RepairPlan.Rebuild> agreed(Job job, String partition, RepairPlan plan) {
        if (plan instanceof RepairPlan.Refused refused) {
            job.fail("partition", partition, refused.why());
        } else if (plan instanceof RepairPlan.Rebuild rebuild) {
            if (rebuild.chain().gaps().isEmpty() || wish.acceptsLoss()) {
                return Optional.of(rebuild);
            }
            job.fail(
                    "partition",
                    partition,
                    "put the lost objects back, or add --accept-loss to give up the offsets "
                            + words(rebuild.chain().gaps()));
        }
        return Optional.empty();
    }

    private TierPointer write(
            Execution on, RepairPlan.Rebuild plan, TopicFacts facts, List<String> adopted, long localStart)
            throws IOException {
        return new RepairedManifest(
                        on.store(),
                        plan,
                        new SecureRandom()::nextLong,
                        context.broker().clock().millis())
                .write(facts, adopted, localStart);
    }

    private static void rebuild(Execution on, String partition, RepairPlan.Rebuild plan, Action write)
            throws IOException {
        Chain chain = plan.chain();
        boolean made = on.change(
                "partition",
                partition,
                "a new manifest of " + Job.count(chain.entries().size(), "segment") + " covers the offsets from "
                        + chain.start() + " to " + (chain.end() - 1)
                        + (chain.gaps().isEmpty() ? "" : ", and gives up " + words(chain.gaps())),
                write);
        if (made && !plan.leftOut().isEmpty()) {
            on.job()
                    .note(
                            "partition",
                            partition,
                            "the offsets " + words(plan.leftOut())
                                    + " are of a round that its leader may not have finished."
                                    + " They are neither listed nor deleted; --last-round lists them");
        }
    }

    private static String words(List<Chain.Gap> gaps) {
        return gaps.stream().map(Chain.Gap::toString).collect(Collectors.joining(", "));
    }
}
