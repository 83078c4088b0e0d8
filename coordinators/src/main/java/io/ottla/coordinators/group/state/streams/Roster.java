package io.ottla.coordinators.group.state.streams;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The members of a streams group with their tasks, as the records tell them. */
final class Roster {
    final SortedMap<String, StreamsMember> members = new TreeMap<>();
    private final Map<String, Tasks> targets = new HashMap<>();
    private final Map<String, TaskAssignment> assignments = new HashMap<>();
    private final Map<String, String> idsOfInstances = new HashMap<>();

    /** The members that have a task in any role, or have not given it up yet. */
    private final Map<Task, Set<String>> holders = new HashMap<>();

    void replay(StreamsRecord.Joined record) {
        String id = record.memberId();
        member(id).flatMap(StreamsMember::instanceId).ifPresent(instance -> idsOfInstances.remove(instance, id));
        members.compute(id, (key, old) -> record.value().orElse(null));
        record.value().flatMap(StreamsMember::instanceId).ifPresent(instance -> idsOfInstances.put(instance, id));
    }

    void replay(StreamsRecord.Targeted record) {
        targets.compute(record.memberId(), (key, old) -> record.value().orElse(null));
    }

    void replay(StreamsRecord.Assigned record) {
        String id = record.memberId();
        assignment(id)
                .held()
                .forEach(task -> holders.computeIfPresent(task, (key, ids) -> {
                    ids.remove(id);
                    return ids.isEmpty() ? null : ids;
                }));
        assignments.compute(id, (key, old) -> record.value().orElse(null));
        assignment(id)
                .held()
                .forEach(task ->
                        holders.computeIfAbsent(task, key -> new HashSet<>()).add(id));
    }

    boolean isEmpty() {
        return members.isEmpty() && targets.isEmpty() && assignments.isEmpty();
    }

    /** Whether no member runs. A static member that has stopped keeps its place. */
    boolean allAreAway() {
        return members.keySet().stream().allMatch(id -> assignment(id).equals(TaskAssignment.AWAY));
    }

    Optional<StreamsMember> member(String id) {
        return Optional.ofNullable(members.get(id));
    }

    Optional<String> idOfInstance(String instanceId) {
        return Optional.ofNullable(idsOfInstances.get(instanceId));
    }

    Tasks target(String id) {
        return targets.getOrDefault(id, Tasks.NONE);
    }

    TaskAssignment assignment(String id) {
        return assignments.getOrDefault(id, TaskAssignment.FRESH);
    }

    /** Whether a member other than {@code asker} runs the task. */
    boolean runsElsewhere(Task task, String asker) {
        return others(task, asker).anyMatch(id -> assignment(id).runs(task));
    }

    /** Whether a member of the process other than {@code asker} has the task. */
    boolean isInProcess(Task task, String process, String asker) {
        return others(task, asker)
                .flatMap(id -> member(id).stream())
                .anyMatch(member -> member.processId().equals(process));
    }

    private Stream<String> others(Task task, String asker) {
        return holders.getOrDefault(task, Set.of()).stream().filter(id -> !id.equals(asker));
    }
}
