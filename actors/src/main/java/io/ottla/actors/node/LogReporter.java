package io.ottla.actors.node;

import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.storage.LogView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reports to the controller this node's logs of partitions without a leader (safety rule M13). It reads published views only. */
record LogReporter(NodeIdentity identity) {
    /**
     * Answers in as many messages as it takes.
     *
     * @param failed whether the node counts a replica as offline; a log that was just reopened may yet turn out shortened
     */
    void answer(
            BrokerLink.AskLogs question,
            MetadataImage image,
            Collection<PartitionHandle> replicas,
            Predicate<PartitionHandle> failed) {
        List<LogsReported.Log> logs = new ArrayList<>();
        for (PartitionHandle replica : replicas) {
            image.topics()
                    .topic(replica.id().topicId())
                    .flatMap(topic -> topic.partition(replica.id().partition()))
                    .filter(ReportedLogs::areWanted)
                    .flatMap(partition -> report(replica, partition, failed.test(replica), image))
                    .ifPresent(logs::add);
        }
        for (int first = 0; first < logs.size(); first += LogsReported.MAX_LOGS) {
            List<LogsReported.Log> piece = logs.subList(first, Math.min(logs.size(), first + LogsReported.MAX_LOGS));
            question.replyTo().tell(new LogsReported(identity.nodeId(), identity.incarnation(), List.copyOf(piece)));
        }
    }

    /** Empty until the replica has reached the leaderless epoch. Before that, its log may still grow or be truncated. */
    private Optional<LogsReported.Log> report(
            PartitionHandle replica, PartitionImage partition, boolean failed, MetadataImage image) {
        PartitionView view = replica.view();
        if (!failed && (view == null || view.leaderEpoch() != partition.leaderEpoch())) {
            return Optional.empty();
        }
        TierPointer tier = image.tiers().topic(replica.id().topicId()).pointer(partition.partition());
        Optional<LogHistory> history = Optional.ofNullable(failed ? null : view)
                .map(PartitionView::log)
                .map(log -> historyOf(log, TierAlignment.mayLackStart(log, tier, partition, identity.nodeId())));
        return Optional.of(
                new LogsReported.Log(replica.id().topicId(), partition.partition(), partition.leaderEpoch(), history));
    }

    /** A log that may have only the tail must not pass for the most complete one. So it reports no leader epochs, and a log start of 0. */
    private static LogHistory historyOf(LogView log, boolean mayLackStart) {
        return mayLackStart ? LogHistory.of(List.of(), 0, log.logEndOffset(), log.highWatermark()) : LogHistory.of(log);
    }
}
