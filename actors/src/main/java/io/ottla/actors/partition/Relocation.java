package io.ottla.actors.partition;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.FutureLogs;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The replica's side of a {@link ReplicaMove} to another log directory: it begins the move, ends it, and switches to the copy. */
final class Relocation {
    private final Replica replica;
    private final ReplicaLog log;
    private @Nullable ReplicaMove move;

    Relocation(Replica replica, ReplicaLog log) {
        this.replica = replica;
        this.log = log;
    }

    boolean isUnderWay() {
        return move != null;
    }

    /** Begins a move to the target directory. If the replica is already there, it only cancels a move that is under way. */
    void begin(Partition.Move wanted) {
        LogDirectory target = wanted.target().directory();
        if (move != null && move.target().directory() != target) {
            cancel();
        }
        if (move == null && target != replica.home().directory()) {
            start(wanted);
        }
        wanted.reply().complete(Errors.NONE);
    }

    private void start(Partition.Move wanted) {
        FutureLogs futures = wanted.target().directory().futures();
        TopicIdPartition id = replica.handle().id();
        LogConfig config = log.config();
        ReplicaMove begun = new ReplicaMove(
                replica,
                wanted.target(),
                wanted.pace(),
                source -> wanted.found()
                        .map(left -> futures.restart(left, id.topicPartition(), config, source, replica.nowMs()))
                        .orElseGet(() ->
                                futures.create(id.topicPartition(), id.topicId(), config, source, replica.nowMs())));
        move = begun;
        // Compaction pauses during the move. Otherwise it could remove a tombstone before it is copied, and the deleted
        // key would come back.
        log.stopCompacting();
        replica.handle()
                .movesTo(new PartitionHandle.Future(wanted.target().directory().path(), begun::copied));
        begun.goOn();
    }

    /** Passes a truncation of the log on to the copy. */
    void cutTo(long endOffset) {
        if (move != null) {
            move.cutTo(endOffset);
        }
    }

    /** Tries to switch to a copy that has nearly caught up. Returns whether the replica is now in the target directory. */
    boolean arrived(ReplicaMove.Arrived arrived) {
        if (arrived.move() != move) {
            arrived.move().goOn();
            return false;
        }
        Optional<PartitionLog> moved = arrived.move().arrive(arrived.copy(), log.files());
        if (moved.isPresent()) {
            switchTo(arrived.move().target(), moved.get());
            return true;
        }
        if (arrived.move().isOver()) {
            ended();
        } else {
            arrived.move().goOn();
        }
        return false;
    }

    /** Ends a move that cannot read the log, and requests a check of the log. No check can run during a move. */
    void failed(ReplicaMove.Failed failed) {
        if (failed.move() == move) {
            ended();
            replica.handle().work().suspect(failed.offset());
        }
    }

    private void switchTo(ReplicaLocation target, PartitionLog moved) {
        PartitionLog old = log.files();
        ReplicaLocation from = replica.home();
        log.switchTo(moved);
        // Deleting blocks on the old disk, so the replica counts as being in the old directory until the call returns.
        Optional<StorageException> failure = delete(old, from);
        replica.moveTo(target);
        ended();
        replica.events().moved(replica.handle(), target.directory());
        replica.onDiskThread(0, target.directory()::checkpoint);
        failure.ifPresent(cause -> {
            var _ = replica.suspect(from.directory(), cause);
        });
    }

    private Optional<StorageException> delete(PartitionLog old, ReplicaLocation from) {
        try {
            replica.host()
                    .runInBackground(from.threads().disk(), 0, from.directory().deleteLog(old));
            // If the new directory were absent after a power failure, the old folder would pass for the log.
            from.directory().deletedFolders().force();
            return Optional.empty();
        } catch (StorageException failure) {
            return Optional.of(failure);
        }
    }

    /** Returns whether the replica is in the failed directory. Also suspends a move whose target is that directory. */
    boolean livesIn(LogDirectory failed) {
        if (move != null && move.target().directory() == failed) {
            suspend();
        }
        return replica.home().directory() == failed;
    }

    /** Ends a move that is under way. Its copy stays for the next start of the node. */
    void suspend() {
        if (move != null) {
            move.suspend();
            ended();
        }
    }

    /** Ends a move that is under way, and has its copy deleted. */
    void cancel() {
        if (move != null) {
            move.cancel();
            ended();
        }
    }

    private void ended() {
        move = null;
        replica.handle().movesTo(null);
        replica.handle().offerForCompaction(log.files());
    }
}
