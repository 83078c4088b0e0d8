package io.ottla.tiernode.restore;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * The steps of a restore, from its survey alone. The records come first. The rest depends on which of those steps the cluster refuses.
 * Pure.
 */
final class RestorePlan {
    private final Survey survey;
    private final Function<Map<TopicPartition, Long>, Action> awaitLoads;
    private final Plan records = new Plan();
    private final Map<TopicIdPartition, Survey.Range> ranges;
    private final Map<TopicPartition, Long> loads = new HashMap<>();
    private final List<Survey.Topic> placements = new ArrayList<>();
    private final RetentionHolds holds;
    private final boolean failed;

    /**
     * @param awaitLoads gives the action that waits until these partitions have loaded up to these offsets
     * @param failed whether the survey has met a failure
     */
    RestorePlan(Survey survey, Function<Map<TopicPartition, Long>, Action> awaitLoads, boolean failed) {
        this.survey = survey;
        this.awaitLoads = awaitLoads;
        this.ranges = new HashMap<>(survey.ranges());
        this.holds = new RetentionHolds(survey);
        survey.state().ifPresent(state -> new StatePlan(survey.here(), state, records).settings());
        PartitionPlan partitions = new PartitionPlan(survey.here(), survey.wish(), records);
        survey.tiered().forEach(partitions::adopt);
        survey.copies().stream()
                .filter(copy -> !copy.hasSourceOffsets())
                .forEach(copy -> loads.putAll(partitions.fill(copy, survey.copies())));
        List<FoundTopic> all = survey.topics().stream().map(Survey.Topic::found).toList();
        for (Survey.Topic topic : survey.topics()) {
            if (isPlacement(topic.found(), all)) {
                placements.add(topic);
            } else {
                create(topic, records);
            }
        }
        this.failed = failed || records.has(JobReport.Outcome.FAILED);
    }

    /** Whether it is Connect's placement topic. Its heartbeats go on through a flush, and no group's work depends on them. */
    static boolean isPlacement(FoundTopic topic, List<FoundTopic> all) {
        return topic.newest().topic().isCompacted()
                && topic.name().endsWith("-placement")
                && all.stream().anyMatch(one -> topic.name().equals(one.name() + "-placement"));
    }

    private void create(Survey.Topic topic, Plan plan) {
        FoundTopic found = topic.found();
        boolean comes = new TopicPlan(survey.here(), survey.wish(), plan).create(holds.holding(topic));
        if (comes) {
            List<TierPointer> created =
                    topic.create().apply(found.restore(false)).pointers();
            for (int number = 0; number < created.size(); number++) {
                TierPointer pointer = created.get(number);
                ranges.put(
                        new TopicIdPartition(found.topicId(), number, found.name()),
                        new Survey.Range(pointer.start(), pointer.next()));
                if (found.isBackup()) {
                    loads.put(new TopicPartition(found.name(), number), pointer.next());
                }
            }
        }
        boolean taken = survey.here().image().topics().topic(found.name()).isPresent();
        if (survey.groups().onlyForward() && (comes || taken)) {
            PartitionPlan.retire(survey.here(), found, plan);
        }
        if (survey.groups().onlyForward() && taken && !comes && found.isBackup()) {
            plan.note(
                    "folder",
                    found.folder(),
                    "'ottla tier undelete --topic " + found.name()
                            + " --as NAME' brings the forgotten topic back while it is kept");
        }
    }

    /** The steps that bring records back. */
    Plan records() {
        return records;
    }

    /** The steps that follow. {@code refused} has the kinds and names of the earlier ones that were refused. Call it once. */
    Plan rest(Set<List<String>> refused) {
        Plan plan = new Plan();
        ranges.keySet().removeIf(id -> refused.contains(List.of("topic", id.topic())));
        loads.keySet()
                .removeIf(id -> refused.contains(List.of("topic", id.topic()))
                        || refused.contains(List.of("partition", id.toString())));
        boolean incomplete = failed || !refused.isEmpty();
        // Connect, links and clients create the topics that they miss, and groups keep the offsets that they get.
        boolean waits = incomplete
                && !survey.wish().acceptsLoss()
                && survey.wish().topic().isEmpty()
                && survey.state().filter(Survey.State::hadBackup).isPresent();
        if (!waits) {
            // Connect begins once its placement topic exists.
            placements.forEach(topic -> create(topic, plan));
        }
        if (!incomplete) {
            survey.copies().stream()
                    .filter(Survey.Copy::hasSourceOffsets)
                    .forEach(copy -> loads.putAll(
                            new PartitionPlan(survey.here(), survey.wish(), plan).fill(copy, survey.copies())));
        }
        if (!incomplete || survey.wish().acceptsLoss()) {
            // This lets Connect start.
            survey.copies().forEach(copy -> PartitionPlan.retire(survey.here(), copy.found(), plan));
        }
        Optional<SchemaPlan> schemas = survey.schemas().map(found -> new SchemaPlan(survey.here(), found, plan));
        if (survey.groups().onlyForward()) {
            schemas.ifPresent(one -> one.afterGoingBack(
                    records.has(JobReport.Outcome.RESTORED), survey.wish().acceptsLoss()));
        } else {
            schemas.ifPresent(SchemaPlan::skipIds);
        }
        Set<String> restored =
                ranges.keySet().stream().map(TopicIdPartition::topic).collect(Collectors.toSet());
        if (waits) {
            holds.keep(restored, plan);
            plan.skip(
                    "state",
                    "",
                    "groups, schemas, quotas, ACLs, users, links and Connect wait until nothing above fails, or you add --accept-loss");
            return plan;
        }
        GroupPlan groups = new GroupPlan(survey, ranges, plan);
        if (!survey.groups().onlyForward()) {
            groups.restore();
        }
        survey.state().ifPresent(state -> {
            if (survey.wish().topic().isPresent()) {
                plan.skip("state", "", "schemas, quotas and ACLs come back only with a restore of all topics");
                return;
            }
            StatePlan rest = new StatePlan(survey.here(), state, plan);
            rest.tellWhatIsLost();
            schemas.ifPresent(SchemaPlan::restore);
            rest.accessAndLinks();
        });
        if (!loads.isEmpty()) {
            plan.change("loads", "", "", awaitLoads.apply(loads));
        }
        survey.copies().stream()
                .filter(copy -> !incomplete
                        && copy.hasSourceOffsets()
                        && records.has(JobReport.Outcome.RESTORED)
                        && copy.differs().isEmpty()
                        && survey.here()
                                .image()
                                .tiers()
                                .tombstones()
                                .containsKey(copy.found().folderId()))
                .forEach(copy -> plan.change(
                        "topic",
                        copy.topic().name(),
                        "its former copy goes, because sources would skip records with its later offsets",
                        on -> {
                            if (on.job().hasFailed()) {
                                throw new KafkaException("its former copy stays, because records are still missing");
                            }
                            new Action.Ask(new TierChange.Erase(copy.found().folderId())).apply(on);
                        }));
        if (survey.groups().onlyForward()
                && (records.has(JobReport.Outcome.RESTORED)
                        || !survey.groups().all().isEmpty())) {
            groups.forward(!incomplete);
        }
        if (survey.groups().onlyForward() && (incomplete || !survey.groups().exact())) {
            holds.keep(restored, plan);
        } else {
            holds.release(restored, plan);
        }
        return plan;
    }
}
