package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What replicas have reported of their logs while their partitions have no leader (safety rule M13). It is not journaled: a new
 * controller asks again. Owned by one {@code ControllerDecisions}.
 */
public final class ReportedLogs {
    /** An instance for rules that no controller feeds with reports. No election waits with it. */
    static final ReportedLogs NONE = new ReportedLogs(false);

    private static final int NO_WAIT = -1;

    /**
     * How many processes of one node an election lets try to open the log. A node restarts once when it finds a log shortened, and the
     * power may fail again.
     */
    private static final int MAX_ATTEMPTS = 3;

    /**
     * A complete log divides the wait by this number. The replicas that are missing then add only records which were not committed, such as
     * those of {@code acks=1}.
     */
    private static final int BRIEF_WAIT_DIVISOR = 4;

    private final boolean asks;
    private final Map<TopicPlace, Reports> partitions = new HashMap<>();

    private record Report(UUID incarnation, Optional<LogHistory> history) {}

    /** The reports on one partition in one leader epoch. */
    private static final class Reports {
        final int leaderEpoch;
        final Map<Integer, Report> byBroker = new HashMap<>();

        /** For each node, the processes that the election has let try to open the log since the node last reported a usable one. */
        final Map<Integer, Set<UUID>> attempts = new HashMap<>();

        /** The partition epoch in which the wait began. Any change of the partition, such as an emptied ELR, restarts the wait. */
        int waitsInEpoch = NO_WAIT;

        long waitsSinceMs;
        boolean overdue;
        boolean briefWaitIsOver;

        Reports(int leaderEpoch) {
            this.leaderEpoch = leaderEpoch;
        }

        void waited(PartitionImage partition, long nowMs, long waitMs) {
            if (waitsInEpoch != partition.partitionEpoch()) {
                waitsInEpoch = partition.partitionEpoch();
                waitsSinceMs = nowMs;
            }
            overdue = nowMs - waitsSinceMs >= waitMs;
            briefWaitIsOver = nowMs - waitsSinceMs >= waitMs / BRIEF_WAIT_DIVISOR;
        }

        /** Whether this broker is opening the log and has attempts left. Each new process of the broker uses one attempt. */
        boolean letOpen(BrokerImage broker, Set<UUID> starting) {
            Report report = byBroker.get(broker.id());
            boolean opening = broker.fenced()
                    ? broker.isStarting(starting)
                    : report == null || !report.incarnation().equals(broker.incarnation());
            if (!opening) {
                return false;
            }
            // A node that keeps failing counts as absent.
            Set<UUID> processes = attempts.computeIfAbsent(broker.id(), _ -> new HashSet<>());
            if (processes.size() < MAX_ATTEMPTS) {
                processes.add(broker.incarnation());
            }
            return processes.contains(broker.incarnation());
        }

        /**
         * Whether the election still waits for this replica. Without a complete log, the wait for the last known leader and for the ELR
         * never expires. A member of the ELR that returns from a crash changes the partition epoch, which restarts the wait.
         */
        boolean waitsFor(int id, PartitionImage partition, boolean hasCompleteLog) {
            if (waitsInEpoch != partition.partitionEpoch()) {
                return true;
            }
            return hasCompleteLog
                    ? !briefWaitIsOver
                    : !overdue
                            || id == partition.lastKnownLeader()
                            || partition.elr().contains(id);
        }
    }

    /** No report yet. */
    public ReportedLogs() {
        this(true);
    }

    private ReportedLogs(boolean asks) {
        this.asks = asks;
    }

    /** Whether the replicas of this partition are asked for their logs. */
    public static boolean areWanted(PartitionImage partition) {
        return !partition.hasLeader() && partition.replicas().size() > 1;
    }

    /** Notes the reports that are current, and returns their partitions. */
    public Set<TopicPlace> add(MetadataImage image, LogsReported reported) {
        Set<TopicPlace> places = new HashSet<>();
        if (!isRegistered(image, reported.brokerId(), reported.incarnation())) {
            return places;
        }
        for (LogsReported.Log log : reported.logs()) {
            TopicPlace place = new TopicPlace(log.topicId(), log.partition());
            leaderless(image, place, log.leaderEpoch()).ifPresent(partition -> {
                add(place, partition, reported.brokerId(), new Report(reported.incarnation(), log.history()));
                places.add(place);
            });
        }
        return places;
    }

    private void add(TopicPlace place, PartitionImage partition, int broker, Report report) {
        int epoch = partition.leaderEpoch();
        Reports reports = partitions.compute(
                place, (_, known) -> known != null && known.leaderEpoch == epoch ? known : new Reports(epoch));
        Report before = reports.byBroker.put(broker, report);
        if (report.history().isPresent()) {
            reports.attempts.remove(broker);
        }
        boolean returned = before == null
                || !before.incarnation().equals(report.incarnation())
                || before.history().isPresent() != report.history().isPresent();
        if (returned && broker == partition.lastKnownLeader()) {
            // The wait for the other replicas restarts when the last known leader returns.
            reports.waitsInEpoch = NO_WAIT;
        }
    }

    /**
     * Drops outdated reports, and ends the waits that have lasted {@code waitMs}. The next report then triggers the election. The wait is
     * meant for absent nodes, so it restarts while a replica is opening its log, unless the topic accepts loss.
     *
     * @param acceptsLoss whether the topic with this id allows unclean elections
     */
    public void tend(MetadataImage image, Controller.Tend tend, long waitMs, Predicate<Uuid> acceptsLoss) {
        partitions.entrySet().removeIf(each -> {
            Reports reports = each.getValue();
            Optional<PartitionImage> partition = leaderless(image, each.getKey(), reports.leaderEpoch);
            partition.ifPresent(current -> {
                boolean opening = false;
                for (int id : current.replicas()) {
                    BrokerImage broker = image.brokers().get(id);
                    opening |= broker != null && reports.letOpen(broker, tend.starting());
                }
                if (opening && !acceptsLoss.test(each.getKey().topicId())) {
                    reports.waitsInEpoch = NO_WAIT;
                }
                reports.waited(current, tend.nowMs(), waitMs);
            });
            return partition.isEmpty();
        });
    }

    /**
     * What is known of the logs of a partition that is in this state.
     *
     * @param crashed the members of the ELR that have crashed with a forced log
     */
    LogComparison of(TopicPlace place, PartitionImage partition, BrokerStates brokers, List<Integer> crashed) {
        Reports known = partitions.get(place);
        Reports reports = known != null && known.leaderEpoch == partition.leaderEpoch()
                ? known
                : new Reports(partition.leaderEpoch());
        Map<Integer, LogHistory> logs = new HashMap<>();
        Set<Integer> offline = new HashSet<>();
        for (int id : partition.replicas()) {
            Report report = reports.byBroker.get(id);
            if (report != null && isRegistered(brokers.image(), id, report.incarnation())) {
                report.history().ifPresentOrElse(history -> logs.put(id, history), () -> offline.add(id));
            }
        }
        List<Integer> complete = crashed.stream()
                .filter(id -> brokers.isActive(id) && hasAllCommitted(logs.get(id), logs.values()))
                .toList();
        Set<Integer> awaited = new HashSet<>();
        for (int id : partition.replicas()) {
            if (!((logs.containsKey(id) || offline.contains(id)) && brokers.isActive(id))
                    && reports.waitsFor(id, partition, !complete.isEmpty())
                    && brokers.image().brokers().containsKey(id)) {
                awaited.add(id);
            }
        }
        boolean waits = asks && partition.replicas().size() > 1;
        return new LogComparison(
                logs, offline, waits ? awaited : Set.of(), complete, partition.departed(), partition.uncleanEpoch());
    }

    /** Whether a log has all that any replica knows to be committed. A forced log may not: its volume may be an old snapshot. */
    private static boolean hasAllCommitted(@Nullable LogHistory log, Collection<LogHistory> witnesses) {
        return log != null
                && witnesses.stream()
                        .noneMatch(witness -> log.endOffset() < witness.highWatermark() || log.contradicts(witness));
    }

    /** Whether this replica's process has reported a log, since the partition has had no leader. */
    public boolean hasLog(TopicPlace place, PartitionImage partition, BrokerStates brokers, int id) {
        return of(place, partition, brokers, List.of()).logs().containsKey(id);
    }

    private static boolean isRegistered(MetadataImage image, int id, UUID incarnation) {
        BrokerImage broker = image.brokers().get(id);
        return broker != null && broker.incarnation().equals(incarnation);
    }

    private static Optional<PartitionImage> leaderless(MetadataImage image, TopicPlace place, int leaderEpoch) {
        return image.topics()
                .topic(place.topicId())
                .flatMap(topic -> topic.partition(place.partition()))
                .filter(partition -> areWanted(partition) && partition.leaderEpoch() == leaderEpoch);
    }
}
