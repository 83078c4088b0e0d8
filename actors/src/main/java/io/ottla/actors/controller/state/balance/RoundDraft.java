package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus.Pause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One round of the {@link Balancer}: it reviews the running moves, plans, and picks the moves that begin. */
final class RoundDraft {
    private final ClusterModel cluster;
    private final BalanceSettings settings;
    private final BalanceMemory memory;
    private final long nowMs;
    private final BalanceRun run;
    private final Optional<Pause> stopped;
    private final HealingGoal repairs;
    private final Optional<Pause> incomplete;
    private final StatusDraft status;
    private final List<ReplicaKey> cancelled = new ArrayList<>();
    private final Map<Integer, List<ReplicaDirectory>> directories = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private int running;

    RoundDraft(ClusterModel cluster, BalanceMemory memory, long nowMs) {
        this.cluster = cluster;
        this.memory = memory;
        this.nowMs = nowMs;
        settings = cluster.settings;
        run = BalanceRun.of(cluster.image);
        stopped = Pauses.ofAll(settings);
        repairs = new HealingGoal(cluster, memory.absences);
        repairs.directories.forEach((broker, places) -> directories.put(broker, new ArrayList<>(places)));
        incomplete = Pauses.ofCluster(cluster, repairs);
        status = new StatusDraft(cluster);
    }

    boolean isHealing() {
        return !repairs.planners.isEmpty();
    }

    Round decide() {
        reviewRunningMoves();
        HealingStatus repaired = new HealingStatus(cluster, repairs, memory.absences, memory.votes);
        Plan plan = new Plan(cluster, memory.movedAtMs.keySet());
        repaired.unmet().forEach(why -> plan.cannotMeet(Goal.REPAIR, why));
        if (settings.mode() != BalanceMode.OFF) {
            balance(plan);
        }
        // Start nothing in a round that cancels a move (each cancel adds to the log): the plan assumed that the move
        // completes.
        List<Move> starting = log.isEmpty() ? Starts.of(plan, this::mayBegin) : List.of();
        starting.forEach(this::chooseDirectory);
        BalanceRun next = nextRun(plan, starting);
        List<Move> written = starting.stream()
                .filter(move -> move.kind() != Move.Kind.DIRECTORY)
                .toList();
        Optional<Pause> pause = stopped.filter(off -> settings.mode() == BalanceMode.OFF)
                .or(() -> incomplete)
                .or(() -> stopped)
                .or(() -> settling(plan));
        return new Round(
                status.of(plan, run, pause, repaired.decommissions()),
                new BalanceOrders(
                        cluster.image,
                        repairs.starting,
                        written,
                        cancelled,
                        next,
                        settings.electsLeaders() || run.executing()),
                directories,
                Allowances.of(cluster),
                !cluster.running.isEmpty() || !starting.isEmpty() || endsByItself(pause),
                log);
    }

    /** Whether the next round should follow soon: a healing step begins, healing awaits a report, or an order waits out a short pause. */
    private boolean endsByItself(Optional<Pause> pause) {
        boolean ordered = run.executing() || !run.draining().isEmpty();
        boolean awaitsReport =
                cluster.brokers.stream().anyMatch(broker -> broker.active && !cluster.tellsSizes(broker.id));
        return !repairs.starting.isEmpty()
                || (awaitsReport && !repairs.planners.isEmpty())
                || (ordered && (PauseReason.NO_REPORT.is(pause) || PauseReason.SETTLING.is(pause)));
    }

    /** Whether the mode or an operator lets moves for this goal begin. */
    private boolean isWanted(Goal goal) {
        return stopped.isEmpty() && (goal == Goal.DRAIN || run.executing() || settings.mode() == BalanceMode.AUTO);
    }

    private void reviewRunningMoves() {
        Set<ReplicaKey> seen = new HashSet<>();
        for (RunningMove one : cluster.running) {
            if (one.ofBalancer()) {
                seen.add(one.key());
                review(one, memory.begun.getOrDefault(one.key(), one.asMove()));
            }
        }
        memory.begun.keySet().retainAll(seen);
        memory.movedAtMs.values().removeIf(movedAtMs -> nowMs - movedAtMs >= settings.cooldownMs());
    }

    private void review(RunningMove one, Move move) {
        running++;
        status.running(move, one);
        boolean wanted = isWanted(Goal.REPLICAS)
                || (isWanted(Goal.DRAIN) && !run.draining().isEmpty());
        Optional<String> why =
                wanted ? Cancels.why(one, cluster, memory.settling, nowMs) : Optional.of("balancing was stopped");
        if (why.isEmpty() || !(one.isWithinBroker() || Cancels.isSafe(one.partition().image))) {
            memory.cool(move, nowMs);
            return;
        }
        // A log that has failed at its target would fail there again, so its cooldown stays.
        if (!one.hasFailedAtTarget()) {
            memory.cancelled(move);
        }
        log.add("cancelling the move of " + move.topic() + "-" + move.partition() + " to broker " + move.to() + ": "
                + why.get());
        if (one.isWithinBroker()) {
            direct(move, one.fromPath());
        } else {
            cancelled.add(one.key());
        }
    }

    private void balance(Plan plan) {
        List<DirectoryModel> measured = cluster.directories()
                .filter(directory -> directory.broker.usable)
                .toList();
        DiskGoal disks = new DiskGoal(plan);
        measured.stream().filter(directory -> directory.draining).forEach(disks::drain);
        if (incomplete.isEmpty()) {
            new RackGoal(plan).plan();
        }
        memory.relieved.retainAll(
                cluster.directories().map(DirectoryModel::name).collect(Collectors.toSet()));
        measured.stream().filter(this::needsRelief).forEach(disks::relieve);
        if (incomplete.isEmpty()) {
            new ReplicaGoal(plan).plan(run.started().contains(Goal.REPLICAS));
            boolean afterReplicas = run.started().contains(Goal.REPLICAS)
                    || plan.moves.stream().anyMatch(move -> move.goal() == Goal.REPLICAS);
            new LeaderGoal(plan).plan(afterReplicas || run.started().contains(Goal.LEADERS));
        }
    }

    private boolean needsRelief(DirectoryModel directory) {
        if (directory.load.failed()) {
            return false;
        }
        if (directory.load.isAbove(settings.highPercent())) {
            memory.relieved.add(directory.name());
        } else if (!directory.load.isAbove(settings.lowPercent())) {
            memory.relieved.remove(directory.name());
        }
        return !directory.draining && memory.relieved.contains(directory.name());
    }

    private boolean mayBegin(Move move) {
        if (!isWanted(move.goal())) {
            return false;
        }
        return move.goal().freesDisk()
                ? memory.settling.hasSettled(move.from(), settings.settleMs(), nowMs)
                        && memory.settling.hasSettled(move.to(), settings.settleMs(), nowMs)
                : memory.settling.leftMs(settings.settleMs(), nowMs) == 0;
    }

    private Optional<Pause> settling(Plan plan) {
        long leftMs = memory.settling.leftMs(settings.settleMs(), nowMs);
        boolean holdsBack = plan.moves.stream().anyMatch(move -> isWanted(move.goal()) && !mayBegin(move));
        return holdsBack
                ? Optional.of(PauseReason.SETTLING.because("a broker or the controller has changed; moves begin in "
                        + (leftMs + 999) / 1_000 + " s (ottla.balance.settle.ms)"))
                : Optional.empty();
    }

    /** Tells the target broker which directory receives the replica. A broker with only one directory need not be told. */
    private void chooseDirectory(Move move) {
        if (move.kind() == Move.Kind.DIRECTORY) {
            memory.began(move, nowMs);
            direct(move, move.toPath());
        } else if (move.kind() == Move.Kind.REPLICA
                && cluster.directories()
                                .filter(one -> one.broker.id == move.to())
                                .count()
                        > 1) {
            direct(move, move.toPath());
        }
    }

    private void direct(Move move, String path) {
        directories
                .computeIfAbsent(move.to(), _ -> new ArrayList<>())
                .add(new ReplicaDirectory(move.topic(), move.partition(), path));
    }

    private BalanceRun nextRun(Plan plan, List<Move> starting) {
        Set<DirectoryName> draining = new HashSet<>(run.draining());
        draining.removeIf(this::isDrained);
        boolean complete = incomplete.isEmpty() && running == 0 && plan.moves.isEmpty();
        if (complete || !isWanted(Goal.REPLICAS)) {
            return new BalanceRun(false, Set.of(), draining, run.orderedAt());
        }
        Set<Goal> started = new HashSet<>(run.started());
        starting.forEach(move -> started.add(move.goal()));
        return new BalanceRun(run.executing(), started, draining, run.orderedAt());
    }

    /** A drain ends when its directory is empty, no longer cordoned, or gone. */
    private boolean isDrained(DirectoryName name) {
        Optional<BrokerModel> broker =
                cluster.brokers.stream().filter(one -> one.id == name.broker()).findAny();
        return broker.isEmpty()
                || (!broker.get().directories.isEmpty()
                        && broker.get().directories.stream()
                                .noneMatch(directory -> directory.name().equals(name)
                                        && directory.draining
                                        && (directory.reportedReplicas > 0 || directory.load.failed())));
    }
}
