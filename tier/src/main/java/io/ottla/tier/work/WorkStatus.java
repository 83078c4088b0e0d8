package io.ottla.tier.work;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.tier.state.Blockage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How a node's work on tiered storage stands.
 *
 * @param store why the node cannot use the store
 * @param deletions why its deletions have failed for a while
 * @param backlog why a disk has been above its limit for a while
 * @param partitions the tiered partitions that it leads
 * @param deleteLagEntries the entries that commits have dropped and the store still has
 * @param deleteLagBytes their size
 * @param sweptBytes what sweeps and the deletion of topics have freed
 */
public record WorkStatus(
        Optional<Blockage> store,
        Optional<Blockage> deletions,
        Optional<Blockage> backlog,
        List<PartitionStatus> partitions,
        long deleteLagEntries,
        long deleteLagBytes,
        long sweptBytes,
        BackupStatus backup) {
    /** Of a node that does no such work. */
    public static final WorkStatus NONE =
            new WorkStatus(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), 0, 0, 0, BackupStatus.NONE);

    static Blockage backlogOf(Path directory, long sinceMs) {
        return new Blockage(
                Blockage.Reason.STORE,
                "the disk of " + directory
                        + " fills with records that the store lacks, and refuses writes when it is full."
                        + " Unless a partition is blocked, producers are faster than the store: give them a quota"
                        + " (producer_byte_rate), or raise remote.log.manager.copy.max.bytes.per.second or the link's speed",
                sinceMs);
    }

    /** Reports what is wrong, as a source of warnings does. A store that fails is one warning, not one for each partition. */
    public void look(long nowMs, Consumer<Finding> found) {
        store.ifPresent(one -> found.accept(ofNode(one.text(), nowMs - one.sinceMs())));
        deletions
                .filter(one -> store.isEmpty())
                .ifPresent(one -> found.accept(ofNode("cannot delete: " + one.text(), nowMs - one.sinceMs())));
        backlog.filter(one -> store.isEmpty())
                .ifPresent(one -> found.accept(ofNode(one.text(), nowMs - one.sinceMs())));
        backup.look(nowMs, store.isPresent(), found);
        for (PartitionStatus partition : partitions) {
            partition
                    .blockage()
                    .filter(one -> one.isWorrying(nowMs) && (store.isEmpty() || one.reason() != Blockage.Reason.STORE))
                    .ifPresent(one -> found.accept(Finding.of(
                            WarningKind.TIERED_STORAGE,
                            partition.id().topicPartition(),
                            (one.reason() == Blockage.Reason.DAMAGED ? "damaged: " : "cannot copy to the store: ")
                                    + one.text(),
                            nowMs - one.sinceMs())));
        }
    }

    private static Finding ofNode(String reason, long lastedMs) {
        return Finding.of(WarningKind.TIERED_STORAGE, "the store", reason, lastedMs);
    }
}
