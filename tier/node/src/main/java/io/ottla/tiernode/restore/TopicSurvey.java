package io.ottla.tiernode.restore;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.admin.group.GroupPositions;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Inheritance;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.store.SideBySide;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** What all surveys read of topics. Blocks. */
record TopicSurvey(Execution on, Wish wish) {
    /** A restorer that tells the job what it sees. A folder without a manifest has no name, so it fails only a restore of all topics. */
    Restorer restorer(boolean ofAllTopics) {
        Job job = on.job();
        return new Restorer(
                on.store(),
                SideBySide.ofNode(),
                found -> {
                    job.sawPartition();
                    return found.outline();
                },
                (folder, why) -> job.skip("folder", folder, why),
                (folder, why) -> job.add(
                        ofAllTopics ? JobReport.Outcome.FAILED : JobReport.Outcome.SKIPPED, "folder", folder, why));
    }

    /** Adds what the plan must know if the cluster has a topic of that name. */
    Survey.Topic of(
            FoundTopic found, List<Long> onceEnded, Optional<Instant> whole, UnaryOperator<TierChange.Restore> create)
            throws IOException {
        TierContext context = on.context();
        Set<Integer> mended = new HashSet<>();
        List<Inheritance> inheritances = List.of();
        for (TopicImage existing :
                found.isBackup() ? List.<TopicImage>of() : context.tieredTopics(Optional.of(found.name()))) {
            for (FoundPartition one : found.partitions()) {
                TopicIdPartition id = new TopicIdPartition(existing.id(), one.partition(), found.name());
                if (one.state() == FoundPartition.State.DAMAGED
                        && PartitionCheck.run(on.store(), on.keys(), id, () -> context.pointer(id), false)
                                .faults()
                                .isEmpty()) {
                    mended.add(one.partition());
                }
            }
            TieredTopic tiered = context.image().tiers().topic(existing.id());
            if (wish.takeOver()
                    && !tiered.adopted().contains(found.folder())
                    && found.incomplete().isEmpty()
                    && TopicPlan.continues(existing, tiered, found)) {
                inheritances = SideBySide.ofNode()
                        .all(
                                found.partitions(),
                                old -> Inheritance.of(on.store(), tiered.pointer(old.partition()), old.pointer()));
            }
        }
        return new Survey.Topic(found, onceEnded, whole, create, mended, inheritances);
    }

    /** Adds the offsets that a group has here. It is left out if they cannot be read. */
    Optional<Survey.Group> group(StatePart.Group saved, RestorePoint.Rewinding rewinding) throws IOException {
        Map<TopicPartition, StatePart.Offset> safe = new HashMap<>();
        saved.offsets()
                .forEach(one ->
                        rewinding.of(saved, one).ifPresent(earlier -> safe.put(GroupPlan.partition(one), earlier)));
        try {
            boolean mayHaveSome =
                    saved.offsets().stream().anyMatch(one -> on.context().node().hasTopic(one.topic()));
            return Optional.of(new Survey.Group(
                    saved,
                    safe,
                    mayHaveSome
                            ? GroupPositions.read(on.admin(), saved.name(), saved.share())
                                    .numbers()
                            : Map.of()));
        } catch (GroupIdNotFoundException none) {
            return Optional.of(new Survey.Group(saved, safe, Map.of()));
        } catch (KafkaException failure) {
            on.job().fail("group", saved.name(), TierContext.reason(failure));
            return Optional.empty();
        }
    }

    List<Survey.Group> groups(SavedStates states, StateIndex index, RestorePoint.Rewinding rewinding)
            throws IOException {
        List<Survey.Group> groups = new ArrayList<>();
        states.visit(index, StateIndex.Kind.GROUPS, part -> {
            for (StatePart.Group saved : part.groups()) {
                group(saved, rewinding).ifPresent(groups::add);
            }
        });
        return groups;
    }

    /** The names of the groups that are behind their saved offsets, and take none because they have members. */
    List<String> withMembers(List<Survey.Group> groups) throws IOException {
        Set<String> moving = groups.stream()
                .filter(group -> group.saved().offsets().stream()
                        .anyMatch(one -> one.offset() > group.present().getOrDefault(GroupPlan.partition(one), -1L)))
                .map(group -> group.saved().name())
                .collect(Collectors.toSet());
        return moving.isEmpty()
                ? List.of()
                : result(on.admin().listGroups().all()).stream()
                        .filter(one -> moving.contains(one.groupId())
                                && one.groupState()
                                        .filter(state -> state != GroupState.EMPTY)
                                        .isPresent())
                        .map(GroupListing::groupId)
                        .sorted()
                        .toList();
    }

    /** Whether there is such a group; the job is told so. */
    boolean refusesMembers(List<Survey.Group> groups) throws IOException {
        List<String> busy = withMembers(groups);
        busy.forEach(
                name -> on.job()
                        .fail(
                                "group",
                                name,
                                "it has members, so nothing is restored; stop them and run the command again, or add --accept-loss"));
        return !busy.isEmpty();
    }
}
