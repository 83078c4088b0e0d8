package io.ottla.coordinators.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.coordinators.runtime.state.Turns;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.Charge;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.Holder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One entity in its shard: lets the {@link Entity} decide, one {@link Turns turn} after the other, has its records written, and replays
 * them and answers once they are committed.
 *
 * <p>It has one timer, set for the earliest deadline. Heartbeats move deadlines without touching it; it finds out when it fires.
 * An entity that waits for nothing says so, and the shard may then stop the actor.
 */
final class EntityActor extends AbstractBehavior<EntityActor.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(EntityActor.class);
    private static final Object TICK_KEY = "tick";

    private final TimerScheduler<Command> timers;
    private final ActorRef<CoordinatorShard.Command> shard;
    private final Entity entity;
    private final Turns turns;
    private final Moments moments;
    private final EntityJournal journal;
    private final Charge memory;
    private final BooleanSupplier overloaded;
    private EntityListing listed;
    private long tickAtMs = Long.MAX_VALUE;
    private long received;
    private boolean saidIdle;

    private EntityActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ActorRef<CoordinatorShard.Command> shard,
            Entity entity,
            Charge memory,
            BooleanSupplier overloaded,
            EntityJournal journal,
            Moments moments,
            Duration writeTimeout) {
        super(context);
        this.timers = timers;
        this.shard = shard;
        this.entity = entity;
        this.moments = moments;
        this.listed = entity.listing();
        this.journal = journal;
        this.turns = new Turns(entity, new TurnsHost(), writeTimeout.toMillis());
        this.memory = memory;
        this.overloaded = overloaded;
        entity.start(moments.now());
        armTimer();
    }

    /**
     * The actor of an entity that goes live.
     *
     * @param overloaded whether the heap is short only until the node has given shards back
     * @param writeTimeout how long somebody waits for a write before being told to try again
     */
    static Behavior<Command> create(
            ActorRef<CoordinatorShard.Command> shard,
            Entity entity,
            Charge memory,
            BooleanSupplier overloaded,
            EntityJournal journal,
            Moments moments,
            Duration writeTimeout) {
        return Behaviors.setup(context -> Behaviors.<Command>withTimers(timers -> {
            try {
                return new EntityActor(
                        context, timers, shard, entity, memory, overloaded, journal, moments, writeTimeout);
            } catch (RuntimeException failure) {
                return FailedEntity.create(shard, entity.id(), failure);
            }
        }));
    }

    /** What an entity's actor can be told, by its shard alone. */
    sealed interface Command {}

    /** Does what a client wants. */
    record Execute(CoordinatorCommand command) implements Command {}

    /** A write is committed. */
    record Committed(long writeId) implements Command {}

    /** A write was refused, and nothing of it is in the log. */
    record Refused(long writeId, Errors error) implements Command {}

    /** A committed record that somebody else caused: the end of a transaction. */
    record Replay(CoordinatorRecord record) implements Command {}

    /** The shard's term is over: answers everybody and stops. */
    record Resign(Errors error) implements Command {}

    /** The shard has not used the last {@link CoordinatorShard.Idle}, and wants another. */
    enum SayIdleAgain implements Command {
        INSTANCE
    }

    private enum Tick implements Command {
        INSTANCE
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Execute.class, this::onExecute)
                .onMessage(Committed.class, this::onCommitted)
                .onMessage(Refused.class, this::onRefused)
                .onMessage(Replay.class, this::onReplay)
                .onMessage(SayIdleAgain.class, this::onSayIdleAgain)
                .onMessage(Tick.class, this::onTick)
                .onMessage(Resign.class, this::onResign)
                .onSignal(PostStop.class, this::onStop)
                .build();
    }

    private Behavior<Command> onExecute(Execute execute) {
        received++;
        return step(() -> {
            CoordinatorCommand command = execute.command();
            if (command instanceof UserCommand ofUser) {
                chargeTo(ofUser.principal());
                command = ofUser.command();
            }
            Errors refusal = admit(entity.growth(command));
            if (refusal == Errors.NONE) {
                turns.execute(command, moments.now());
            } else {
                command.refuse(refusal);
            }
        });
    }

    /** The log does not say whose an entity is. Its first user on this node who has logged in pays for it. */
    private void chargeTo(KafkaPrincipal principal) {
        Holder holder = memory.holder();
        if (holder.isPrefix() && !principal.equals(KafkaPrincipal.ANONYMOUS)) {
            memory.moveTo(memory.account().holder(holder.share(), principal.toString(), entity.id()));
        }
    }

    /** What exists is refused later than what is new, and with an error that clients retry (safety rule P2). */
    private Errors admit(long moreBytes) {
        HeapAccount heap = memory.account();
        if (moreBytes <= 0 || heap.hasRoom(moreBytes)) {
            return Errors.NONE;
        }
        boolean isNew = entity.isVacant();
        if (isNew ? heap.admits(memory.holder(), moreBytes) : heap.admitsGrowth(memory.holder(), moreBytes)) {
            return Errors.NONE;
        }
        LimitRefusals.COORDINATOR_MEMORY.add();
        return isNew && !overloaded.getAsBoolean() ? Errors.POLICY_VIOLATION : Errors.COORDINATOR_LOAD_IN_PROGRESS;
    }

    private Behavior<Command> onCommitted(Committed committed) {
        return step(() -> turns.committed(committed.writeId(), moments.now()));
    }

    private Behavior<Command> onRefused(Refused refused) {
        return step(() -> turns.refused(refused.writeId(), refused.error(), moments.now()));
    }

    private Behavior<Command> onReplay(Replay replay) {
        received++;
        return step(() -> turns.replay(replay.record(), moments.now()));
    }

    private Behavior<Command> onSayIdleAgain(SayIdleAgain again) {
        saidIdle = false;
        return step(() -> {});
    }

    private Behavior<Command> onTick(Tick tick) {
        tickAtMs = Long.MAX_VALUE;
        return step(() -> turns.timePassed(moments.now()));
    }

    private Behavior<Command> onResign(Resign resign) {
        turns.abandon(resign.error());
        return Behaviors.stopped();
    }

    private Behavior<Command> onStop(PostStop stop) {
        turns.abandon(Errors.NOT_COORDINATOR);
        return this;
    }

    private final class TurnsHost implements Turns.Host {
        @Override
        public void append(Turns.Write write) {
            shard.tell(new CoordinatorShard.Write(getContext().getSelf(), write.writeId(), write.records()));
        }

        @Override
        public Errors admit(List<CoordinatorRecord> records) {
            return EntityActor.this.admit(entity.growth(records));
        }

        @Override
        public void beforeAnswers() {
            tellChanges();
        }

        @Override
        public void failed(RuntimeException failure) {
            LOG.error(
                    "handling a command or timer failed, other commands are not affected: id={}", entity.id(), failure);
        }
    }

    /** Updates the shard's listing, so that a client that lists after an answer sees the change. */
    private void tellChanges() {
        try {
            journal.noteChanges();
            EntityListing listing = entity.listing();
            if (!listing.equals(listed)) {
                listed = listing;
                shard.tell(new CoordinatorShard.Listed(listing));
            }
        } catch (RuntimeException failure) {
            LOG.error("cannot update the listing, the previous one stays: id={}", entity.id(), failure);
        }
    }

    private Behavior<Command> step(Runnable work) {
        try {
            work.run();
            return settle();
        } catch (RuntimeException failure) {
            try {
                turns.abandon(Errors.NOT_COORDINATOR);
            } catch (RuntimeException again) {
                LOG.error("cannot answer the requests that wait in a failed entity: id={}", entity.id(), again);
            }
            return FailedEntity.create(shard, entity.id(), failure);
        }
    }

    /** Tells the shard what changed and sets the timer. */
    private Behavior<Command> settle() {
        memory.set(entity.heapBytes());
        tellChanges();
        armTimer();
        if (turns.isIdle() && (!saidIdle || entity.isVacant())) {
            Optional<IdleEntity> idle = entity.isVacant() ? Optional.of(IdleEntity.NOTHING) : entity.idle();
            saidIdle |= idle.isPresent();
            idle.ifPresent(form -> shard.tell(
                    new CoordinatorShard.Idle(entity.id(), getContext().getSelf(), received, form)));
        }
        return this;
    }

    private void armTimer() {
        long deadline = turns.nextDeadlineMs();
        if (deadline < tickAtMs) {
            tickAtMs = deadline;
            long delay = Math.max(0, deadline - moments.now().steadyMs());
            if (delay == 0) {
                // A timer would let some milliseconds pass.
                getContext().getSelf().tell(Tick.INSTANCE);
            } else {
                timers.startSingleTimer(TICK_KEY, Tick.INSTANCE, Duration.ofMillis(delay));
            }
        }
    }
}
