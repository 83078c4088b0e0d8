package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.streams.StreamsStatus.Kind;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the heartbeat of a member that joins or stays. Its fields are the group as it will be when the records are committed. */
final class StreamsDraft {
    /** Kafka's library gives up on a missing source topic after two intervals, so these must not be short. */
    private static final int PATIENT_INTERVAL_MS = 5_000;

    /** Bounds the progress that is kept of one member while the group's tasks are not known. */
    private static final int MAX_UNCHECKED_TASKS = 10_000;

    private final StreamsGroup group;
    private final Roster roster;
    private final StreamsHeartbeat ask;
    private final Moment now;
    private final Outcome.Builder out;
    private final StreamsSettings settings;
    private final String id;

    /** The id under which the group knows the member. It differs from {@link #id} for a static member that comes back. */
    private final String place;

    private final StreamsMember member;
    private final boolean newTopology;
    private final Layout layout;
    private final List<StreamsStatus> statuses = new ArrayList<>();
    private int targetEpoch;
    private Tasks target;

    StreamsDraft(StreamsChecks checked, Moment now, Outcome.Builder out) {
        this.group = checked.group();
        this.ask = checked.ask();
        this.now = now;
        this.out = out;
        roster = group.roster;
        settings = group.context.settings().get();
        id = ask.memberId();
        place = checked.place();
        member = ask.member(roster.member(place));
        newTopology = ask.topology()
                        .filter(sent -> !sent.equals(group.topology) || !group.exists())
                        .isPresent()
                && checked.isAlone();
        layout = newTopology
                ? Layout.of(ask.topology().orElseThrow(), group.context.topics().get())
                : group.layout();
        targetEpoch = group.computed.epoch();
        target = roster.target(place);
    }

    StreamsAnswer decide() {
        admit();
        noteProgress();
        int epoch = nextEpoch();
        if (epoch > targetEpoch) {
            delay().ifPresentOrElse(words -> status(Kind.ASSIGNMENT_DELAYED, words), () -> retarget(epoch));
        }
        TaskAssignment told = roster.assignment(id);
        TaskAssignment next = new TaskReconciliation(
                        targetEpoch,
                        // A target that waits for its next computation may be of another topology.
                        epoch > targetEpoch ? target.filter(layout::has) : target,
                        task -> !roster.runsElsewhere(task, place)
                                && !roster.isInProcess(task, member.processId(), place),
                        task -> !roster.isInProcess(task, member.processId(), place))
                .next(ask.joins() ? TaskAssignment.FRESH : told, ask.owned());
        if (!next.equals(told)) {
            out.write(new StreamsRecord.Assigned(group.id, id, Optional.of(next)));
        }
        group.watch(id, member, next, now);
        return answer(told, next);
    }

    private void admit() {
        if (group.size() == 0) {
            group.delayedUntilMs = now.steadyMs() + settings.initialDelayMs();
        }
        if (roster.allAreAway()) {
            group.stoppedBy = Optional.empty();
        }
        if (newTopology) {
            out.write(new StreamsRecord.TopologySet(group.id, ask.topology()));
        }
        if (!roster.member(id).equals(Optional.of(member))) {
            out.write(new StreamsRecord.Joined(group.id, id, Optional.of(member)));
        }
        if (!place.equals(id)) {
            group.erase(place, out);
            out.write(new StreamsRecord.Targeted(group.id, id, Optional.of(target)));
        }
    }

    private void noteProgress() {
        if (ask.joins()) {
            group.progress.remove(id);
        }
        if (ask.offsets().isPresent() || ask.endOffsets().isPresent()) {
            ChangelogOffsets known = group.progress.getOrDefault(id, ChangelogOffsets.UNKNOWN);
            group.progress.put(
                    id,
                    new ChangelogOffsets(
                            ask.offsets().map(this::plausible).orElse(known.offsets()),
                            ask.endOffsets().map(this::plausible).orElse(known.endOffsets())));
        }
    }

    private Map<Task, Long> plausible(Map<Task, Long> offsets) {
        Set<String> parts = layout.topology().subtopologies().stream()
                .map(Topology.Subtopology::id)
                .collect(Collectors.toSet());
        return offsets.entrySet().stream()
                .filter(entry -> layout.isReady()
                        ? layout.has(entry.getKey())
                        : parts.contains(entry.getKey().subtopology()))
                .limit(layout.isReady() ? Long.MAX_VALUE : MAX_UNCHECKED_TASKS)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Begins a new epoch if the targets may be out of date. */
    private int nextEpoch() {
        int ready = layout.isReady() ? layout.topology().epoch() : -1;
        StreamsRecord.Epoch due = new StreamsRecord.Epoch(
                group.epoch(), layout.hash(), ready, settings.copies().stored());
        ChangelogOffsets progress = group.progress.getOrDefault(id, ChangelogOffsets.UNKNOWN);
        boolean warm = group.epoch() == targetEpoch
                && target.warmup().stream()
                        .anyMatch(task ->
                                progress.hasCaughtUp(task, settings.copies().acceptableLag()));
        if (!newTopology
                && !warm
                && due.equals(group.epoch)
                && !roster.member(place).map(member::differsFrom).orElse(true)) {
            return group.epoch();
        }
        StreamsRecord.Epoch next = new StreamsRecord.Epoch(group.epoch() + 1, layout.hash(), ready, due.settings());
        out.write(new StreamsRecord.GroupEpoch(group.id, Optional.of(next)));
        return next.number();
    }

    private Optional<String> delay() {
        if (now.steadyMs() < group.delayedUntilMs) {
            return Optional.of("The group waits for more members (streams.initial.rebalance.delay.ms).");
        }
        long sinceMs = now.wallMs() - group.computed.atMs();
        return sinceMs >= 0 && sinceMs < settings.assignmentIntervalMs()
                ? Optional.of("The last assignment is too recent for a new one (streams.assignment.interval.ms).")
                : Optional.empty();
    }

    private void retarget(int epoch) {
        SortedMap<String, StreamsMember> members = new TreeMap<>(roster.members);
        members.remove(place);
        members.put(id, member);
        List<Candidate> candidates = new ArrayList<>();
        members.forEach((key, one) -> candidates.add(new Candidate(
                key,
                one.processId(),
                one.tags(),
                key.equals(id) ? target : roster.target(key),
                Optional.ofNullable(group.progress.get(key)))));
        Map<String, Tasks> next = StickyAssignor.assign(
                candidates,
                layout.tasks(part -> true),
                layout.tasks(part -> !part.changelogs().isEmpty()),
                settings.copies());
        for (Candidate candidate : candidates) {
            Tasks tasks = next.getOrDefault(candidate.id, Tasks.NONE);
            if (!tasks.equals(candidate.previous)) {
                out.write(new StreamsRecord.Targeted(group.id, candidate.id, Optional.of(tasks)));
            }
        }
        out.write(
                new StreamsRecord.TargetEpoch(group.id, Optional.of(new StreamsRecord.Computed(epoch, now.wallMs()))));
        targetEpoch = epoch;
        target = next.getOrDefault(id, Tasks.NONE);
    }

    private StreamsAnswer answer(TaskAssignment told, TaskAssignment next) {
        addStatuses();
        boolean tells = group.reminders.mustTell(ask, told, next, now.steadyMs());
        Optional<List<StreamsAnswer.Served>> endpoints = endpoints(next)
                .filter(all -> !all.isEmpty() || !ask.joins() || ask.endpointsEpoch() != group.endpoints.epoch());
        boolean patient = statuses.stream().anyMatch(status -> status.kind() == Kind.MISSING_SOURCE_TOPICS);
        return new StreamsAnswer.Accepted(
                next.memberEpoch(),
                settings.heartbeatIntervalMs()
                        .orElseGet(() -> patient
                                ? PATIENT_INTERVAL_MS
                                : group.context.load().heartbeatIntervalMs()),
                settings,
                statuses,
                tells ? Optional.of(next.assigned()) : Optional.empty(),
                group.endpoints.epoch(),
                endpoints,
                layout.missing());
    }

    private Optional<List<StreamsAnswer.Served>> endpoints(TaskAssignment next) {
        Optional<Endpoints.Offer> own = Endpoints.Offer.of(Optional.of(member), next);
        if (!own.equals(offer(place))) {
            group.endpoints.changed();
        }
        if (!group.endpoints.mustTell(ask)) {
            return Optional.empty();
        }
        Stream<Endpoints.Offer> others = roster.members.keySet().stream()
                .filter(other -> !other.equals(place))
                .flatMap(other -> offer(other).stream());
        return Optional.of(Endpoints.list(
                Stream.concat(others, own.stream()),
                layout.topology(),
                group.context.topics().get()));
    }

    private Optional<Endpoints.Offer> offer(String memberId) {
        return Endpoints.Offer.of(roster.member(memberId), roster.assignment(memberId));
    }

    private void addStatuses() {
        if (member.topologyEpoch() < layout.topology().epoch()) {
            status(
                    Kind.STALE_TOPOLOGY,
                    "The member's topology has epoch " + member.topologyEpoch() + ", the group's "
                            + layout.topology().epoch() + ".");
        }
        layout.obstacle().ifPresent(statuses::add);
        if (ask.shutdown()) {
            group.stoppedBy = Optional.of(id);
        }
        group.stoppedBy.ifPresent(by ->
                status(Kind.SHUTDOWN_APPLICATION, "The member " + by + " has asked the whole application to stop."));
        List<String> untagged = settings.copies().rackTags().stream()
                .filter(tag -> !member.tags().containsKey(tag))
                .toList();
        if (!untagged.isEmpty()) {
            status(
                    Kind.MISSING_CLIENT_TAGS,
                    "The member lacks tags of streams.rack.aware.assignment.tags: " + StreamsStatus.some(untagged)
                            + ".");
        }
    }

    private void status(Kind kind, String detail) {
        statuses.add(new StreamsStatus(kind, detail));
    }
}
