package io.ottla.streams.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator of a streams group with one sub-topology, whose tasks are numbers. As Kafka's, it gives a task to a member only
 * when no other has it, and keeps a request to stop until the group is empty.
 */
final class SimulatedStreamsGroup implements Coordinator {
    /** The active tasks of a member, and its standbys. */
    record Tasks(Set<Integer> active, Set<Integer> standby) {
        static final Tasks NONE = new Tasks(Set.of(), Set.of());

        boolean has(int task) {
            return active.contains(task) || standby.contains(task);
        }
    }

    /** A static member keeps its seat while it is away. */
    static final class Seat {
        final Set<Integer> active = new TreeSet<>();
        final Set<Integer> standby = new TreeSet<>();
        SimulatedStreamsMember member;
        String id = "";
        int epoch;

        /** What the member has, or has been told to take. */
        Tasks held = Tasks.NONE;

        long heardMs;

        Tasks target() {
            return new Tasks(active, standby);
        }
    }

    private final List<Seat> seats = new ArrayList<>();
    final Time time;
    private final Random random;
    private final int tasks;
    private int joins;
    boolean stops;

    SimulatedStreamsGroup(Time time, Random random, int tasks) {
        this.time = time;
        this.random = random;
        this.tasks = tasks;
    }

    @Nullable
    Seat seatOf(SimulatedStreamsMember member) {
        return seats.stream().filter(seat -> seat.member == member).findAny().orElse(null);
    }

    /** Null while the static member's former consumer may still run. */
    @Nullable
    Seat join(SimulatedStreamsMember member) {
        stops &= !seats.isEmpty();
        Seat seat = seats.stream()
                .filter(each -> each.member == member
                        || (member.instanceId != null && member.instanceId.equals(each.member.instanceId)))
                .findAny()
                .orElse(null);
        if (seat != null && seat.member.isMember()) {
            return null;
        }
        if (seat == null) {
            seat = new Seat();
            seats.add(seat);
        }
        seat.member = member;
        seat.id = "member-" + joins++;
        seat.held = Tasks.NONE;
        seat.heardMs = time.milliseconds();
        assign();
        return seat;
    }

    void leave(SimulatedStreamsMember member) {
        if (seats.remove(seatOf(member))) {
            assign();
        }
    }

    /** Tasks stay where they are, as far as the members are even. Some get a standby in another process. */
    private void assign() {
        if (seats.isEmpty()) {
            return;
        }
        Comparator<Seat> load = Comparator.comparingInt(seat -> seat.active.size());
        for (int task = 0; task < tasks; task++) {
            int number = task;
            if (seats.stream().noneMatch(seat -> seat.active.contains(number))) {
                seats.stream().min(load).orElseThrow().active.add(task);
            }
        }
        while (true) {
            Seat light = seats.stream().min(load).orElseThrow();
            Seat heavy = seats.stream().max(load).orElseThrow();
            if (heavy.active.size() - light.active.size() < 2) {
                break;
            }
            Integer moved = heavy.active.iterator().next();
            heavy.active.remove(moved);
            light.active.add(moved);
        }
        seats.forEach(seat -> seat.standby.clear());
        for (int task = 0; task < tasks; task++) {
            int number = task;
            Seat copy = seats.get(random.nextInt(seats.size()));
            if (seats.stream().noneMatch(seat -> inOneProcess(seat, copy) && seat.active.contains(number))) {
                copy.standby.add(task);
            }
        }
    }

    private static boolean inOneProcess(Seat one, Seat other) {
        UUID process = one.member.data.processId();
        return process.equals(other.member.data.processId());
    }

    /** A member first gives up what it loses. It then gets what no other member runs, and no other thread of its process has. */
    Tasks next(Seat seat) {
        Set<Integer> active = new HashSet<>(seat.active);
        Set<Integer> standby = new HashSet<>(seat.standby);
        if (!active.containsAll(seat.held.active())) {
            active.retainAll(seat.held.active());
            standby.retainAll(seat.held.standby());
        }
        for (Seat other : seats) {
            if (other != seat) {
                active.removeAll(other.held.active());
                if (inOneProcess(seat, other)) {
                    active.removeIf(other.held::has);
                    standby.removeIf(other.held::has);
                }
            }
        }
        return new Tasks(active, standby);
    }

    @Override
    public void tick() {
        for (Seat seat : List.copyOf(seats)) {
            if (seat.member.sendsHeartbeats()) {
                seat.heardMs = time.milliseconds();
            } else if (time.milliseconds() - seat.heardMs
                    > (seat.member.instanceId == null ? SESSION_MS : STATIC_SESSION_MS)) {
                leave(seat.member);
            }
        }
    }

    @Override
    public void requireCurrent(String memberId, int epoch) {
        if (seats.stream().noneMatch(seat -> seat.id.equals(memberId) && seat.epoch == epoch)) {
            throw new CommitFailedException();
        }
    }

    @Override
    public boolean isSettled() {
        return !stops
                && seats.stream().allMatch(seat -> seat.member.sendsHeartbeats() && seat.held.equals(seat.target()));
    }
}
