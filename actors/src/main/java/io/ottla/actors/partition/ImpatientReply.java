package io.ottla.actors.partition;

import io.ottla.actors.partition.readers.DataWaiter;
import io.ottla.actors.reply.Reply;
import java.util.concurrent.atomic.AtomicBoolean;

/** Passes on a replica's answer, or a refusal as soon as the replica is superseded or isolated (safety rules M11, M12). Thread-safe. */
final class ImpatientReply<T> implements Reply<T>, DataWaiter {
    private final PartitionHandle replica;
    private final Reply<T> reply;
    private final T refusal;
    private final AtomicBoolean answered = new AtomicBoolean();

    ImpatientReply(PartitionHandle replica, Reply<T> reply, T refusal) {
        this.replica = replica;
        this.reply = reply;
        this.refusal = refusal;
    }

    @Override
    public void complete(T answer) {
        if (answered.compareAndSet(false, true)) {
            reply.complete(answer);
        }
    }

    /**
     * Waits for an offset that never comes, so that only a change of the replica's state wakes it. Without a view it does not wait: the
     * actor then answers the command itself.
     */
    @Override
    public void wake() {
        if (!finished() && replica.view() != null) {
            replica.await(new Partition.AwaitData(this, Long.MAX_VALUE, false));
        }
        if (replica.sendsClientsAway()) {
            complete(refusal);
        }
    }

    @Override
    public boolean finished() {
        return answered.get();
    }
}
