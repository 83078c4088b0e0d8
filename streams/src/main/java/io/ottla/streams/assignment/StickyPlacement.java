package io.ottla.streams.assignment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.ProcessId;

/** The decisions of the public {@code StickyTaskAssignor}: balance at once, and among equals the instance with the state. */
public final class StickyPlacement {
    private final ApplicationState state;
    private final List<Seat> seats;

    /** Fills the given empty map, beginning with an entry for each instance. */
    public StickyPlacement(ApplicationState state, Map<ProcessId, KafkaStreamsAssignment> shares) {
        this.state = state;
        seats = Seat.all(state, shares);
    }

    /**
     * Gives each task to an instance that runs it. Up to its even share, an instance keeps its tasks and then takes those
     * for which it was a standby.
     *
     * @param keepAll whether it also keeps tasks beyond that share
     */
    public void placeActiveTasks(boolean keepAll) {
        SortedSet<TaskId> open = new TreeSet<>(state.allTasks().keySet());
        int threads = seats.stream()
                .mapToInt(seat -> seat.instance().numProcessingThreads())
                .sum();
        int perThread = open.size() / Math.max(1, threads);
        for (Seat seat : seats) {
            claim(seat, seat.instance().previousActiveTasks(), open, keepAll ? Integer.MAX_VALUE : perThread);
        }
        for (Seat seat : seats) {
            claim(seat, seat.instance().previousStandbyTasks(), open, perThread);
        }
        for (TaskId task : open) {
            best(task).orElseThrow().take(task, AssignedTask.Type.ACTIVE);
        }
    }

    /** Adds the standbys of each task with a changelog, as far as there are instances for them. */
    public void placeStandbys() {
        int wanted = state.assignmentConfigs().numStandbyReplicas();
        int possible = Math.min(wanted, seats.size() - 1);
        List<TaskId> tasks = StandbyPlacement.withChangelogs(state);
        for (TaskId task : tasks) {
            for (int copy = 0; copy < possible; copy++) {
                best(task).orElseThrow().take(task, AssignedTask.Type.STANDBY);
            }
        }
        if (possible < wanted) {
            StandbyPlacement.warnOfMissing(Set.copyOf(tasks));
        }
    }

    private static void claim(Seat seat, Set<TaskId> known, Set<TaskId> open, long perThread) {
        long limit = perThread * seat.instance().numProcessingThreads();
        for (TaskId task : known) {
            if (seat.share().tasks().size() < limit && open.remove(task)) {
                seat.take(task, AssignedTask.Type.ACTIVE);
            }
        }
    }

    /** The former owner, or else a former standby, unless that upsets the balance; or else the least loaded instance. */
    private Optional<Seat> best(TaskId task) {
        List<Seat> copies = seats.stream().filter(seat -> seat.has(task)).toList();
        List<Seat> free = seats.stream().filter(seat -> !seat.has(task)).toList();
        double lowest = seats.stream().mapToDouble(Seat::load).min().orElse(0);
        List<Seat> withRoom = free.stream()
                .filter(seat -> seat.load() < 1 || seat.load() <= lowest)
                .toList();
        Comparator<Seat> order =
                Comparator.comparing((Seat seat) -> repeats(seat, copies)).thenComparing(Seat.BY_LOAD);
        return withRoom.stream()
                .filter(seat -> seat.instance().previousActiveTasks().contains(task))
                .findFirst()
                .or(() -> withRoom.stream()
                        .filter(seat -> seat.instance().previousStandbyTasks().contains(task))
                        .min(order))
                .or(() -> free.stream().min(order));
    }

    /**
     * Whether all tasks of an instance already lie beside a copy of the task. Avoiding such instances spreads the work of a
     * failed one over many others.
     */
    private static boolean repeats(Seat seat, List<Seat> copies) {
        Set<TaskId> tasks = seat.share().tasks().keySet();
        return !tasks.isEmpty()
                && tasks.stream().allMatch(task -> copies.stream().anyMatch(copy -> copy.has(task)));
    }
}
