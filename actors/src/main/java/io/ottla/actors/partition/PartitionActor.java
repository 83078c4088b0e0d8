package io.ottla.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import com.typesafe.config.Config;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Makes the actor of one partition replica, which hands each command to a {@link ReplicaMachine}.
 *
 * <p>The actor runs on its log directory's dispatcher, where appending to the page cache is allowed (safety rule R5). A replica that moves
 * to another directory keeps its actor, so that a leader's pending ISR proposal is not forgotten. The old dispatcher then forwards the
 * actor's turns to the new directory's dispatcher.
 */
public final class PartitionActor {
    private PartitionActor() {}

    /**
     * A replica that opens its log and then waits to be told its role.
     *
     * @param nodeId the node it is on
     * @param handle where it publishes what readers may see
     * @param directory where its log is or will be
     * @param settings the topic's settings
     * @param folderIsFree completes when no other replica uses the log's folder: a topic may be made anew under its old name
     * @param threads where its disk work runs
     * @param replication how it reaches the partition's other replicas
     * @param events receives its state changes
     * @param clock the time
     */
    public static Behavior<Partition.Command> create(
            int nodeId,
            PartitionHandle handle,
            LogDirectory directory,
            Settings settings,
            CompletionStage<?> folderIsFree,
            DiskThreads threads,
            Replication replication,
            PartitionEvents events,
            Clock clock) {
        ReplicaLocation home = new ReplicaLocation(directory, threads);
        handle.livesIn(directory.path());
        return hosting(
                clock,
                host -> ReplicaMachine.open(nodeId, handle, home, settings, folderIsFree, replication, events, host));
    }

    /**
     * A replica whose log is lost, or in a directory that is not there: it refuses everything, and reports that its disk failed. It is never opened.
     *
     * @param nodeId the node it is on
     * @param handle where it would publish
     * @param any any location on the node, as a placeholder
     */
    public static Behavior<Partition.Command> createOffline(
            int nodeId,
            PartitionHandle handle,
            ReplicaLocation any,
            Replication replication,
            PartitionEvents events,
            Clock clock) {
        return hosting(clock, host -> ReplicaMachine.withoutLog(nodeId, handle, any, replication, events, host));
    }

    /** Runs the actor on this dispatcher, with its {@link Mailbox}. */
    public static Props on(String dispatcher) {
        return MailboxSelector.fromConfig("ottla.partition-mailbox").withDispatcherFromConfig(dispatcher);
    }

    private static Behavior<Partition.Command> hosting(Clock clock, Function<ReplicaHost, ReplicaMachine> start) {
        return Behaviors.setup(context -> {
            ReplicaMachine machine = start.apply(new Host(context.getSelf(), context.getSystem(), clock));
            return Behaviors.receive(
                    (_, command) -> machine.receive(command) ? Behaviors.same() : Behaviors.stopped(), (_, signal) -> {
                        if (signal instanceof PostStop) {
                            machine.stop();
                        }
                        return Behaviors.same();
                    });
        });
    }

    /** Makes the replica's actor run on these threads from its next turn on. */
    public static void moveTo(PartitionHandle replica, Executor threads) {
        replica.tell(new RunOn(threads));
    }

    /** The mailbox handles this when it is enqueued, so it needs no thread of the directory that the replica has left. */
    record RunOn(Executor threads) implements Partition.Internal {}

    /**
     * Forwards a dispatcher's task to the new threads, if it is the turn of an actor that was {@link #moveTo moved}. Returns whether it
     * did.
     */
    public static boolean handOn(Runnable task) {
        Executor threads =
                task instanceof akka.dispatch.Mailbox turn && turn.messageQueue() instanceof Commands commands
                        ? commands.threads
                        : null;
        if (threads != null) {
            threads.execute(task);
        }
        return threads != null;
    }

    private record Host(ActorRef<Partition.Command> self, ActorSystem<?> system, Clock clock) implements ReplicaHost {
        @Override
        public long wallMs() {
            return clock.millis();
        }

        @Override
        public long uptimeMs() {
            return Uptime.ms();
        }

        @Override
        public void tell(Partition.Command command) {
            self.tell(command);
        }

        @Override
        public void tellAfter(long delayMs, Partition.Command command) {
            system.scheduler().scheduleOnce(Duration.ofMillis(delayMs), () -> tell(command), system.executionContext());
        }

        @Override
        public void runInBackground(Executor threads, long delayMs, Runnable job) {
            Executor when =
                    delayMs == 0 ? threads : CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, threads);
            when.execute(job);
        }
    }

    /** Akka's default mailbox, except that it refuses the commands that are left when the actor stops. Each may hold a request's buffer. */
    public static final class Mailbox implements MailboxType {
        /** Called by Akka. */
        public Mailbox(akka.actor.ActorSystem.Settings settings, Config config) {}

        @Override
        public MessageQueue create(Option<akka.actor.ActorRef> owner, Option<akka.actor.ActorSystem> system) {
            return new Commands();
        }
    }

    private static final class Commands implements MessageQueue {
        private final NodeMessageQueue queue = new NodeMessageQueue();
        private volatile @Nullable Executor threads;

        @Override
        public void enqueue(akka.actor.ActorRef receiver, Envelope envelope) {
            if (envelope.message() instanceof RunOn moved) {
                threads = moved.threads();
            } else {
                queue.enqueue(receiver, envelope);
            }
        }

        @Override
        public Envelope dequeue() {
            return queue.dequeue();
        }

        @Override
        public int numberOfMessages() {
            return queue.numberOfMessages();
        }

        @Override
        public boolean hasMessages() {
            return queue.hasMessages();
        }

        @Override
        public void cleanUp(akka.actor.ActorRef owner, MessageQueue deadLetters) {
            for (Envelope left = dequeue(); left != null; left = dequeue()) {
                if (left.message() instanceof Partition.Command command) {
                    ErrorReplies.notLeader(command);
                }
            }
        }
    }

    /** The settings of a topic and its brokers, as far as a replica needs them, the partition's pointer into tiered storage, and what it has yet to load from a backup. */
    public record Settings(LogConfig log, ReplicationRules rules, TierPointer tier, Optional<TierPointer> load) {
        /** The settings of a partition that has nothing to load. */
        public Settings(LogConfig log, ReplicationRules rules, TierPointer tier) {
            this(log, rules, tier, Optional.empty());
        }

        /** The settings of a partition that has nothing in tiered storage. */
        public Settings(LogConfig log, ReplicationRules rules) {
            this(log, rules, TierPointer.NONE);
        }
    }

    /**
     * A log directory's threads for blocking disk work.
     *
     * @param disk recovery, deletion, reads of cold files
     * @param flushes fsyncs that acknowledgements wait for
     * @param writeAhead the flushes that share one fsync of the write-ahead log
     * @param writeBack all other fsyncs, which may be large
     */
    public record DiskThreads(Executor disk, Executor flushes, Executor writeAhead, Executor writeBack) {
        /** Uses one executor for all fsyncs. */
        public DiskThreads(Executor disk, Executor flushes) {
            this(disk, flushes, flushes, flushes);
        }
    }
}
