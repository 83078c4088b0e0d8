package io.ottla.actors.partition;

import io.ottla.storage.PartitionLog;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.FutureLogs;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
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

    /** Begins a move to another directory, or ends one where the replica lives there already. */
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
        // What is compacted away while it is copied could come back: a key whose tombstone went before it was reached.
        log.stopCompacting();
        replica.handle()
                .movesTo(new PartitionHandle.Future(wanted.target().directory().path(), begun::copied));
        begun.goOn();
    }

    /** The log was cut, and ends here now. */
    void cutTo(long endOffset) {
        if (move != null) {
            move.cutTo(endOffset);
        }
    }

    /** The copy has come close. Returns whether the replica lives in the other directory now. */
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

    /** The log cannot be read. It is checked, which it cannot be during a move. */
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
        // This waits for the old disk, so the replica counts as living there until it returns.
        Optional<StorageException> failure = delete(old, from);
        replica.moveTo(target);
        ended();
        replica.events().moved(replica.handle(), target.directory());
        replica.onDiskThread(0, target.directory()::checkpoint);
        failure.ifPresent(cause -> {
            boolean unused = replica.suspect(from.directory(), cause);
        });
    }

    private Optional<StorageException> delete(PartitionLog old, ReplicaLocation from) {
        try {
            replica.host()
                    .runInBackground(from.threads().disk(), 0, from.directory().deleteLog(old));
            return Optional.empty();
        } catch (StorageException failure) {
            return Optional.of(failure);
        }
    }

    /** Whether this is the directory that the replica lives in; a move to a directory that has failed ends. */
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
