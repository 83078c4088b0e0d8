package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.TopicState;
import io.ottla.mirror.flow.offsets.LostTail;
import io.ottla.mirror.flow.offsets.MirrorRecords;
import io.ottla.mirror.flow.offsets.OffsetHistory;
import io.ottla.mirror.flow.offsets.OffsetSync;
import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Compares the stored progress with what the copies still have, when a stream starts. Arguments name source partitions. */
final class CopyTails implements AutoCloseable {
    private static final int SYNCS_PER_PARTITION = 1024;

    private final CopyPlan plan;
    private final Flow flow;
    private final Cluster source;
    private final Cluster target;
    private final boolean transactional;
    private final CommitCheck commits;
    private final Map<TopicPartition, Future<Long>> ends;
    private final Map<TopicPartition, KafkaException> failures = new HashMap<>();
    /** The copies whose last record committed readers do not get. */
    private final Set<TopicPartition> uncommitted;

    private final Map<TopicPartition, OffsetHistory> histories = new HashMap<>();
    private boolean syncsRead;

    /** Earlier writers must be fenced. */
    CopyTails(
            CopyPlan plan,
            Cluster source,
            Cluster target,
            boolean transactional,
            Map<TopicPartition, PartitionProgress> stored) {
        this.plan = plan;
        this.source = source;
        this.target = target;
        this.transactional = transactional;
        flow = plan.flow();
        commits = new CommitCheck(target, flow.settings().timeout());
        ends = target.offsets(stored.keySet().stream().map(flow.rules()::remote).toList(), OffsetSpec.latest());
        uncommitted = transactional ? uncommitted(stored) : Set.of();
    }

    private Set<TopicPartition> uncommitted(Map<TopicPartition, PartitionProgress> stored) {
        var stableEnds = target.offsets(ends.keySet(), OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        HangingTransactions hanging = new HangingTransactions(target, new Takeover(flow.settings(), target));
        Map<TopicPartition, Long> lastRecords = new HashMap<>();
        stored.forEach((partition, progress) -> {
            TopicPartition copy = flow.rules().remote(partition);
            try {
                if (progress.isOfCopy(plan.ids(partition)) && progress.copy().hasMarker()) {
                    long last = Math.min(progress.copyOffset(), end(partition) - 1);
                    if (result(requireNonNull(stableEnds.get(copy))) <= last) {
                        hanging.abort(copy, last, last < progress.copyOffset());
                    }
                    if (last == progress.copyOffset()) {
                        lastRecords.put(copy, last);
                    }
                }
            } catch (KafkaException e) {
                failures.put(partition, e);
            }
        });
        return commits.lost(lastRecords);
    }

    /** Where the copy ends. Throws if it could not be checked. */
    long end(TopicPartition partition) {
        if (failures.containsKey(partition)) {
            throw failures.get(partition);
        }
        commits.requireRead(flow.rules().remote(partition));
        return result(requireNonNull(ends.get(flow.rules().remote(partition))));
    }

    /** The progress that the copy still has. A loss is reported. */
    PartitionProgress kept(TopicPartition partition, PartitionProgress progress, long sourceStart) {
        TopicPartition copy = flow.rules().remote(partition);
        long last = progress.copyOffset();
        LostTail seen = flow.lostTails().get(partition);
        boolean wasSeen = seen != null && seen.copyOffset() == last;
        if (!progress.isOfCopy(plan.ids(partition))
                || (end(partition) > last && !wasSeen && !uncommitted.contains(copy))) {
            return progress;
        }
        long keptEnd = Math.min(end(partition), seen != null && wasSeen ? seen.keptEnd() : last + 1);
        long next = new LostTail(last, keptEnd)
                .resume(committedSyncs(partition), transactional)
                .orElse(sourceStart);
        next = Math.min(next, progress.offset());
        String loss = keptEnd > last ? "the commit of offset " + last : "offsets " + keptEnd + " to " + last;
        flow.problems()
                .report(
                        "copy of " + partition,
                        "the target lost " + loss + " of " + copy + "; copying again from source offset " + next);
        return new PartitionProgress(
                next - 1, -1, progress.ids(), progress.clusterId(), CopyEnd.UNKNOWN, progress.ownAliases());
    }

    /** Aborted records may have filled the lost offsets, so the copy's end does not tell how much is lost. */
    private List<OffsetSync> committedSyncs(TopicPartition partition) {
        List<OffsetSync> syncs = syncs(partition);
        TopicPartition copy = flow.rules().remote(partition);
        int count = syncs.size();
        while (transactional && count > 0 && isLost(partition, copy, syncs.get(count - 1))) {
            count--;
        }
        return syncs.subList(0, count);
    }

    private boolean isLost(TopicPartition partition, TopicPartition copy, OffsetSync sync) {
        return sync.downstream() >= end(partition) || commits.isHidden(copy, sync.downstream());
    }

    private List<OffsetSync> syncs(TopicPartition partition) {
        FlowSettings settings = flow.settings();
        if (!syncsRead && settings.flag("emit.offset-syncs.enabled", true)) {
            syncsRead = true;
            Cluster cluster = settings.syncCluster().equals(settings.source) ? source : target;
            try (TopicState topic = cluster.reader(flow.rules().syncTopic(), record -> {
                var sync = MirrorRecords.readSync(record);
                histories
                        .computeIfAbsent(sync.getKey(), _ -> new OffsetHistory(SYNCS_PER_PARTITION))
                        .add(sync.getValue());
            })) {
                topic.readToEnd(cluster.admin());
            } catch (RuntimeException e) {
                histories.clear(); // Without syncs the whole partition is copied again.
            }
        }
        OffsetHistory history = histories.get(partition);
        return history == null ? List.of() : history.syncs();
    }

    @Override
    public void close() {
        commits.close();
    }
}
