package io.ottla.coordinators.group.format;

import io.ottla.coordinators.group.state.consumer.MemberState;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.TaskAssignment;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * The tasks of a streams group's member.
 *
 * <pre>
 *   target:      active | standby | warm-up
 *   assignment:  epoch | previous epoch | state | active | standby | warm-up | the same three, being revoked
 *   each set:    a list of: subtopology | partitions (tag 0, for the active tasks of an assignment: the epoch since which it has each)
 * </pre>
 */
final class TasksFormat {
    private static final int EPOCHS_TAG = 0;

    /** The states of a streams group's member are counted from 1. */
    private static final int FIRST_STATE = 1;

    private TasksFormat() {}

    static void writeTarget(FieldWriter out, Tasks tasks) {
        write(out, tasks, Map.of());
    }

    static void writeAssignment(FieldWriter out, TaskAssignment told) {
        int state = told.state() == MemberState.UNKNOWN
                ? told.state().code()
                : told.state().code() + FIRST_STATE;
        out.int32(told.memberEpoch()).int32(told.previousEpoch()).int8(state);
        write(out, told.assigned(), told.since());
        write(out, told.revoking(), told.since());
    }

    private static void write(FieldWriter out, Tasks tasks, Map<Task, Integer> since) {
        write(out, tasks.active(), since);
        write(out, tasks.standby(), Map.of());
        write(out, tasks.warmup(), Map.of());
    }

    private static void write(FieldWriter out, SortedSet<Task> tasks, Map<Task, Integer> since) {
        out.array(Task.bySubtopology(tasks).entrySet(), entry -> {
            out.compactString(entry.getKey())
                    .array(entry.getValue(), out::int32)
                    .unsignedVarint(since.isEmpty() ? 0 : 1);
            if (!since.isEmpty()) {
                FieldWriter tagged = new FieldWriter();
                byte[] epochs = tagged.array(
                                entry.getValue(),
                                partition -> tagged.int32(since.getOrDefault(new Task(entry.getKey(), partition), 0)))
                        .toBytes();
                out.unsignedVarint(EPOCHS_TAG).unsignedVarint(epochs.length).raw(epochs);
            }
        });
    }

    static Tasks readTarget(FieldReader in) {
        return read(in, 0, new HashMap<>());
    }

    static TaskAssignment readAssignment(FieldReader in) {
        int epoch = in.int32();
        int previous = in.int32();
        MemberState state = MemberState.of(in.int8() - FIRST_STATE);
        Map<Task, Integer> since = new HashMap<>();
        return new TaskAssignment(epoch, previous, state, read(in, epoch, since), read(in, epoch, since), since);
    }

    private static Tasks read(FieldReader in, int memberEpoch, Map<Task, Integer> since) {
        Map<Task, Integer> active = readSet(in, memberEpoch);
        since.putAll(active);
        return Tasks.of(
                active.keySet(),
                readSet(in, memberEpoch).keySet(),
                readSet(in, memberEpoch).keySet());
    }

    /** The tasks with their epochs. A task without one has the member's. */
    private static Map<Task, Integer> readSet(FieldReader in, int memberEpoch) {
        Map<Task, Integer> tasks = new HashMap<>();
        List<String> _ = in.array(() -> {
            String subtopology = in.compactString();
            List<Integer> partitions = in.array(in::int32);
            List<Integer> epochs = new ArrayList<>();
            in.taggedFields(EPOCHS_TAG, () -> epochs.addAll(in.array(in::int32)));
            for (int i = 0; i < partitions.size(); i++) {
                tasks.put(new Task(subtopology, partitions.get(i)), i < epochs.size() ? epochs.get(i) : memberEpoch);
            }
            return subtopology;
        });
        return tasks;
    }
}
