package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.limits.level.Capability;
import io.ottla.storage.LogView;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.CopyRules;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a partition's leader on the backup, during one leader epoch. It ensures that the topic has the right copy. A copy that
 * stops fitting is never repaired: the topic gets a new copy, and the old one is kept like the copy of a deleted topic.
 */
final class BackupPartition {
    private static final Logger LOG = LoggerFactory.getLogger(BackupPartition.class);
    /** Brokers get new settings one after the other, and must not undo each other's copies meanwhile. */
    private static final long LONGEST_SETTLING_MS = 10 * 60_000;

    private static final long AGREES = -1;
    private static final long ASK_EVERY_MS = 1_000;

    private final Shared shared;
    private final WorkerHost host;
    private final Janitor janitor;
    private final TopicIdPartition id;
    private final int leaderEpoch;
    private final Runnable lookAgain;
    private final long beganMs;

    private @Nullable PartitionCopy copying;
    private long differsSinceMs = AGREES;
    private long askAtMs;
    private long flushTo = -1;
    private volatile Optional<BackupStatus.Partition> status = Optional.empty();

    BackupPartition(Shared shared, Janitor janitor, TopicIdPartition id, int leaderEpoch, Runnable lookAgain) {
        this.shared = shared;
        this.host = shared.host();
        this.janitor = janitor;
        this.id = id;
        this.leaderEpoch = leaderEpoch;
        this.lookAgain = lookAgain;
        this.beganMs = host.wallMs();
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** The partition's backup status; empty unless the partition is to be copied. Any thread. */
    Optional<BackupStatus.Partition> status() {
        return status;
    }

    void end() {
        if (copying != null) {
            copying.end();
        }
        copying = null;
    }

    boolean isCopying() {
        return copying != null;
    }

    void flush() {
        log().ifPresent(log -> flushTo = log.logEndOffset());
    }

    /**
     * The log, while the replica leads in this epoch; from any thread. A new leader's watermark may lie below records that have replaced
     * earlier ones, so its log counts only once the watermark has caught up.
     */
    private Optional<LogView> log() {
        return host.replica(id)
                .map(WorkerHost.Replica::view)
                .filter(view -> view.leads()
                        && view.leaderEpoch() == leaderEpoch
                        && view.log().highWatermark() >= view.electedAtOffset())
                .map(view -> view.log());
    }

    void look(BackupTopic topic) {
        TopicBackup backup = host.image().tiers().backup(id.topicId());
        if (backup.load(id.partition())
                .filter(load -> isGivenUp(backup)
                        || log().filter(log -> isOver(load, log)).isPresent())
                .isPresent()) {
            ask(new TierChange.Loaded(id.topicId(), id.partition(), leaderEpoch));
        }
        boolean fits = topic.settings().fits(topic.treatment(), id.topicId(), backup.copy());
        differsSinceMs = fits ? AGREES : differsSinceMs == AGREES ? host.uptimeMs() : differsSinceMs;
        if (!fits && id.partition() == 0 && hasSettled(topic, backup.copy())) {
            switchCopy(topic, backup.copy(), false);
        }
        boolean copies = topic.treatment().copies();
        // Until all brokers have a new key, the copy keeps using its present key.
        boolean goesOn = fits
                || backup.copy()
                        .filter(copy -> topic.settings().keys().has(copy.keyId()))
                        .isPresent();
        if (goesOn && copies) {
            copy(topic, backup.copy().orElseThrow());
            return;
        }
        end();
        Optional<Blockage> blockage = fits ? Optional.empty() : Optional.of(disagreement(backup.copy()));
        status = copies || (!fits && topic.treatment() != BackupSettings.Treatment.TIERED)
                ? Optional.of(new BackupStatus.Partition(id, 0, host.wallMs() - beganMs, blockage))
                : Optional.empty();
    }

    /** Whether a load has ended. A leader serves with a shorter log only if that log has other records than the copy. */
    private static boolean isOver(TierPointer load, LogView log) {
        return log.lastStableOffset() >= load.next() || log.logEndOffset() < load.next();
    }

    /**
     * A lost log that cannot be filled from its copy serves again once an operator has taken its topic out of the backup. A restored
     * topic has no copy of its own at first, so it goes on loading.
     */
    private static boolean isGivenUp(TopicBackup backup) {
        return backup.copy().isEmpty() && backup.origin().isEmpty();
    }

    /** Whether the topic's copy may be switched now. A first copy, a switch to tiering and a switch to encryption need no delay. */
    private boolean hasSettled(BackupTopic topic, Optional<Copy> present) {
        return present.isEmpty()
                || present.get().id().equals(id.topicId())
                || topic.treatment() == BackupSettings.Treatment.TIERED
                || (topic.treatment() == BackupSettings.Treatment.ENCRYPTED
                        && present.get().keyId().isEmpty())
                || host.uptimeMs() - differsSinceMs
                        >= Math.min(LONGEST_SETTLING_MS, topic.settings().intervalMs());
    }

    private Blockage disagreement(Optional<Copy> present) {
        String text = (present.isEmpty()
                        ? "its topic has no copy yet"
                        : "its topic's copy does not fit this broker's settings")
                + ". The leader of partition 0 decides; all brokers need the same ottla.backup settings";
        return shared.keeper().trouble().orElseGet(() -> new Blockage(Blockage.Reason.SETTINGS, text, differsSinceMs));
    }

    private void copy(BackupTopic topic, Copy copy) {
        PartitionCopy work = copying;
        if (work == null || !work.copy().equals(copy)) {
            end();
            work = new PartitionCopy(
                    shared, janitor, new PartitionCopy.Place(id, leaderEpoch, copy), this::log, lookAgain);
            copying = work;
        }
        flushTo = work.look(topic, flushTo) ? flushTo : -1;
        Optional<String> misfit = work.misfit();
        if (misfit.isPresent()
                && switchCopy(
                        topic,
                        Optional.of(copy),
                        work.isForgotten()
                                && !topic.mirrored()
                                && !CopyRules.isRewrittenAtStart(id.topic())
                                && host.image().allows(Capability.WHOLE_BACKUP))) {
            LOG.warn(
                    "{}: the backup of its topic begins anew, because {}. 'ottla tier undelete' shows the old copy while it is kept",
                    id.topicPartition(),
                    misfit.get());
        }
        long wholeMs = work.wholeMs();
        status = Optional.of(new BackupStatus.Partition(
                id, wholeMs, Math.max(0, host.wallMs() - (wholeMs > 0 ? wholeMs : beganMs)), work.shown()));
    }

    private boolean switchCopy(BackupTopic topic, Optional<Copy> from, boolean forgotten) {
        Uuid drawn = new Uuid(
                shared.tools().random().getAsLong() >>> 1,
                shared.tools().random().getAsLong());
        return shared.keeper().isUsable()
                && ask(new TierChange.SwitchCopy(
                        id.topicId(),
                        id.partition(),
                        Optional.of(leaderEpoch),
                        from,
                        topic.settings().copy(topic.treatment(), id.topicId(), drawn),
                        forgotten));
    }

    private boolean ask(TierChange change) {
        if (host.uptimeMs() < askAtMs) {
            return false;
        }
        askAtMs = Long.MAX_VALUE;
        shared.commits().send(change, accepted -> {
            askAtMs = host.uptimeMs() + ASK_EVERY_MS;
            lookAgain.run();
        });
        return true;
    }
}
