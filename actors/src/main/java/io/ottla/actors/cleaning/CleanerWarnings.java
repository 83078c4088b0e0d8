package io.ottla.actors.cleaning;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.PartitionView;
import io.ottla.storage.config.LogConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;

/** Finds why compaction is not even attempted: the cleaner is off or stuck, an internal topic has retention instead, or a transaction that never ends holds a log back. */
final class CleanerWarnings implements WarningSource {
    private static final String SUBJECT = "log cleaner";

    /** A coordinator needs some time to abort a transaction that has timed out. */
    private static final long ABORT_WITHIN_MS = 300_000;

    private final PartitionRegistry partitions;
    private final Supplier<BrokerSettings> settings;
    private final WorkWatch search;
    private Map<PartitionHandle, OpenTransaction> open = Map.of();

    private record OpenTransaction(long firstOffset, long seenSinceMs) {}

    /** The warnings of a cleaner whose search for dirty logs is watched by {@code search}. */
    CleanerWarnings(PartitionRegistry partitions, Supplier<BrokerSettings> settings, WorkWatch search) {
        this.partitions = partitions;
        this.settings = settings;
        this.search = search;
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        search.finding(WarningKind.COMPACTION, SUBJECT, nowMs).ifPresent(found);
        List<PartitionHandle> compacted = partitions.all().stream()
                .filter(replica ->
                        replica.logConfig().filter(LogConfig::isCompacted).isPresent())
                .toList();
        if (!compacted.isEmpty() && CleanerSettings.of(settings.get()).threads() == 0) {
            found.accept(Finding.of(
                    WarningKind.COMPACTION,
                    SUBJECT,
                    "log.cleaner.enable or log.cleaner.threads turns it off, but the node has compacted logs",
                    0));
        }
        partitions.all().stream()
                .filter(CleanerWarnings::losesCoordinatorState)
                .map(replica -> replica.id().topic())
                .distinct()
                .forEach(topic -> found.accept(Finding.of(
                        WarningKind.COMPACTION,
                        topic,
                        "retention deletes state that coordinators still need; set cleanup.policy=compact on this topic",
                        0)));
        noteOpenTransactions(compacted, nowMs);
        long longestMs = settings.get().getInt("transaction.max.timeout.ms") + ABORT_WITHIN_MS;
        open.forEach((replica, transaction) -> {
            long openMs = nowMs - transaction.seenSinceMs();
            if (openMs > longestMs) {
                found.accept(Finding.of(
                        WarningKind.COMPACTION,
                        replica.id().topicPartition(),
                        "the transaction at offset " + transaction.firstOffset()
                                + " is open beyond transaction.max.timeout.ms, and nothing after it is compacted",
                        openMs));
            }
        });
    }

    private static boolean losesCoordinatorState(PartitionHandle replica) {
        return Topic.isInternal(replica.id().topic())
                && replica.logConfig()
                        .filter(config ->
                                config.isDeleted() && (config.retentionMs() >= 0 || config.retentionBytes() >= 0))
                        .isPresent();
    }

    private void noteOpenTransactions(List<PartitionHandle> compacted, long nowMs) {
        Map<PartitionHandle, OpenTransaction> next = new HashMap<>();
        for (PartitionHandle replica : compacted) {
            PartitionView view = replica.view();
            if (view != null && view.log().lastStableOffset() < view.log().highWatermark()) {
                long firstOffset = view.log().lastStableOffset();
                OpenTransaction before = open.get(replica);
                next.put(
                        replica,
                        before != null && before.firstOffset() == firstOffset
                                ? before
                                : new OpenTransaction(firstOffset, nowMs));
            }
        }
        open = next;
    }
}
