package io.ottla.tiernode.restore;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.admin.group.GroupPositions;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidMetadataException;

/** Plans the commits of saved offsets. Pure. */
final class GroupPlan {
    private static final String CHANGELOG = "-changelog";

    private final Survey survey;
    private final Plan plan;
    private final LetterPlan letters;
    private final Set<Uuid> restoredIds = new HashSet<>();
    private final Map<TopicPartition, Survey.Range> ranges = new HashMap<>();

    /** Commits offsets. The coordinator may learn of a new topic a moment later. */
    record Commit(String group, boolean share, Map<TopicPartition, OffsetAndMetadata> offsets) implements Action {
        private static final int ATTEMPTS = 10;
        private static final Duration PAUSE = Duration.ofMillis(300);

        @Override
        public void apply(Execution on) throws IOException {
            for (int attempt = 1; ; attempt++) {
                try {
                    result(GroupPositions.commit(on.admin(), group, share, offsets));
                    return;
                } catch (KafkaException failure) {
                    if (GroupPositions.hasMembers(failure)) {
                        throw new KafkaException("it has members; stop them, then run the command again", failure);
                    }
                    if (!(failure instanceof InvalidMetadataException) || attempt == ATTEMPTS) {
                        throw failure;
                    }
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }

    /** {@code restored} has the partitions under the ids that their topics had. Later offsets are used again for other records. */
    GroupPlan(Survey survey, Map<TopicIdPartition, Survey.Range> restored, Plan plan) {
        this.survey = survey;
        this.plan = plan;
        this.letters = new LetterPlan(survey.here().image(), restored);
        restored.forEach((id, range) -> {
            restoredIds.add(id.topicId());
            ranges.put(id.topicPartition(), range);
        });
    }

    static TopicPartition partition(StatePart.Offset offset) {
        return new TopicPartition(offset.topic(), offset.partition());
    }

    private boolean isRestored(StatePart.Offset offset) {
        return ranges.containsKey(partition(offset))
                && offset.topicId().map(restoredIds::contains).orElse(true);
    }

    /** Moves groups ahead to a state whose records the restore brings back, so that jobs do not write those again (safety rule D3). */
    void forward(boolean complete) {
        if (!complete || !survey.groups().exact()) {
            plan.note(
                    "groups",
                    "",
                    "their offsets stay, because no saved state has all its records back. A job may write adopted records a second time; 'ottla group reset' moves its group ahead");
            return;
        }
        for (Survey.Group group : survey.groups().all()) {
            Map<TopicPartition, OffsetAndMetadata> ahead = group.saved().offsets().stream()
                    .filter(one ->
                            isRestored(one) && one.offset() > group.present().getOrDefault(partition(one), -1L))
                    .collect(Collectors.toMap(
                            GroupPlan::partition, one -> new OffsetAndMetadata(one.offset(), one.metadata())));
            if (!ahead.isEmpty()) {
                Commit commit = new Commit(group.saved().name(), group.saved().share(), ahead);
                plan.restore(
                        "group",
                        group.saved().name(),
                        "it moves ahead in " + Job.count(ahead.size(), "partition"),
                        on -> {
                            // A log that was not filled lacks what the group has written.
                            if (on.job().hasFailed("partition") || on.job().hasFailed("topic")) {
                                throw new KafkaException("it keeps its offsets, because records are still missing");
                            }
                            commit.apply(on);
                        });
            }
        }
    }

    /** Gives groups the offsets that they lack. An offset that a group has here already stays. */
    void restore() {
        Map<String, Set<String>> lostChangelogs = lostChangelogs();
        for (Survey.Group group : survey.groups().all()) {
            StatePart.Group saved = group.saved();
            Set<String> changelogs = lostChangelogs.getOrDefault(saved.name(), Set.of());
            if (changelogs.isEmpty() || survey.wish().allOffsets()) {
                restore(group);
            } else if (saved.offsets().stream().anyMatch(one -> survey.wish().includes(one.topic()))) {
                plan.skip(
                        "application",
                        saved.name(),
                        "it gets no offsets, so that it builds its stores again from the start. With --all-offsets it would go on with empty stores, because these changelogs are lost: "
                                + String.join(", ", changelogs));
            }
        }
    }

    /** A changelog is named APPLICATION-STORE-changelog, and both names may have dashes. The longest group's name counts. */
    private Map<String, Set<String>> lostChangelogs() {
        Set<String> groups = survey.groups().all().stream()
                .map(Survey.Group::saved)
                .filter(one -> !one.share())
                .map(StatePart.Group::name)
                .collect(Collectors.toSet());
        Map<String, Set<String>> changelogs = new TreeMap<>();
        Stream.concat(
                        survey.state().stream().flatMap(state -> state.uncopied().stream()),
                        survey.topics().stream()
                                .map(Survey.Topic::found)
                                .filter(one -> one.isBackup() && !restoredIds.contains(one.topicId()))
                                .map(FoundTopic::name))
                .filter(name -> name.endsWith(CHANGELOG))
                .forEach(name -> {
                    int dash = name.lastIndexOf('-', name.length() - CHANGELOG.length() - 1);
                    while (dash > 0 && !groups.contains(name.substring(0, dash))) {
                        dash = name.lastIndexOf('-', dash - 1);
                    }
                    if (dash > 0) {
                        changelogs
                                .computeIfAbsent(name.substring(0, dash), first -> new TreeSet<>())
                                .add(name);
                    }
                });
        return changelogs;
    }

    private void restore(Survey.Group group) {
        StatePart.Group saved = group.saved();
        List<StatePart.Offset> wanted =
                saved.offsets().stream().filter(this::isRestored).toList();
        // A queue without its settings would deliver aborted records, or drop failed ones.
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, saved.name());
        Map<String, String> settings = new TreeMap<>(saved.settings());
        settings.keySet().removeAll(survey.here().image().config(resource).keySet());
        if (!settings.isEmpty() && (survey.wish().topic().isEmpty() || !wanted.isEmpty())) {
            plan.restore("group", saved.name(), "its settings " + settings, new Action.Configure(resource, settings));
        }
        List<StatePart.Offset> missing = wanted.stream()
                .filter(one -> !group.present().containsKey(partition(one)))
                .toList();
        if (missing.size() < wanted.size()) {
            plan.skip(
                    "group",
                    saved.name(),
                    "it keeps " + Job.count(wanted.size() - missing.size(), "offset") + " that it has here");
            noteLaterOffsets(group, wanted);
        }
        if (!missing.isEmpty()) {
            commit(group, missing);
        }
        if (!wanted.isEmpty() && !survey.groups().exact()) {
            plan.note(
                    "group",
                    saved.name(),
                    "it repeats work, so it may write or count records twice, even with exactly once");
        }
        List<String> lost = saved.offsets().stream()
                .filter(one -> !isRestored(one))
                .map(StatePart.Offset::topic)
                .filter(survey.wish()::includes)
                .distinct()
                .sorted()
                .toList();
        if (!lost.isEmpty()) {
            plan.skip("group", saved.name(), "its offsets in topics that are not restored: " + String.join(", ", lost));
        }
    }

    private void commit(Survey.Group group, List<StatePart.Offset> missing) {
        String name = group.saved().name();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        List<String> notes = new ArrayList<>();
        Set<String> fromStart = new TreeSet<>();
        List<Action> actions = new ArrayList<>();
        for (StatePart.Offset one : missing) {
            Survey.Range log = Objects.requireNonNull(ranges.get(partition(one)));
            Optional<StatePart.Offset> earlier =
                    Optional.ofNullable(group.safe().get(partition(one)));
            // Without an offset in the log, a consumer would by default begin at its end.
            long offset =
                    Math.max(earlier.map(StatePart.Offset::offset).orElse(0L), Math.min(one.offset(), log.start()));
            if (offset < log.start() && earlier.isPresent() && !one.topic().endsWith(RestorePoint.REPARTITION)) {
                notes.add("it may not have read the offsets " + offset + " to " + (log.start() - 1) + " of "
                        + partition(one) + ", which had expired or were deleted");
            }
            if (earlier.isEmpty()) {
                fromStart.add(partition(one).toString());
            } else if (offset > log.next()) {
                notes.add("its offset in " + partition(one) + " falls from " + offset + " to the log's end, "
                        + log.next());
            }
            long committed = Math.min(Math.max(offset, log.start()), log.next());
            // Streams notes there which windows it has emitted, so metadata holds only for its own offset.
            String metadata = earlier.filter(saved -> saved.offset() == committed)
                    .map(StatePart.Offset::metadata)
                    .orElse("");
            offsets.put(partition(one), new OffsetAndMetadata(committed, metadata));
            if (group.saved().share()) {
                actions.addAll(letters.marks(group.saved(), partition(one), metadata));
                // Below the log's start, a redriven job is left only in its letter.
                if (metadata.isEmpty()
                        && earlier.filter(saved -> !saved.metadata().isEmpty()).isPresent()) {
                    notes.add("its handled dead letters of " + partition(one) + " are open again");
                }
            }
        }
        actions.addFirst(new Commit(name, group.saved().share(), offsets));
        plan.restore("group", name, Job.count(offsets.size(), "offset"), actions.toArray(Action[]::new));
        notes.forEach(note -> plan.note("group", name, note));
        if (!fromStart.isEmpty()) {
            plan.note(
                    "group",
                    name,
                    "it starts at the first record where it had no offset yet: " + String.join(", ", fromStart));
        }
    }

    /** A job that was started too early has committed the end of its input. One that has worked since a restore looks the same. */
    private void noteLaterOffsets(Survey.Group group, List<StatePart.Offset> wanted) {
        List<String> later = new ArrayList<>();
        for (StatePart.Offset one : wanted) {
            long kept = group.present().getOrDefault(partition(one), 0L);
            long saved = Optional.ofNullable(group.safe().get(partition(one)))
                    .map(StatePart.Offset::offset)
                    .orElse(0L);
            if (kept > saved) {
                later.add(kept + " in " + partition(one) + " instead of " + saved);
            }
        }
        if (!later.isEmpty()) {
            plan.note(
                    "group",
                    group.saved().name(),
                    "it has " + later.get(0)
                            + (later.size() > 1 ? ", and " + Job.count(later.size() - 1, "more such offset") : "")
                            + ". If it was started before the restore, it skips records: stop it, delete its offsets in the restored topics, and run the command again");
        }
    }
}
