package io.ottla.coordinators.runtime;

import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.partition.AppendReply;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.EntityListing;
import java.time.Duration;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A shard whose state is as committed: it hosts the entities and appends what they want written. */
final class ServingShard extends AbstractBehavior<CoordinatorShard.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(ServingShard.class);

    /** By then the node has compared its clock with those of the others (safety rule R12). */
    private static final Duration FIRST_EXPIRY = Duration.ofSeconds(3);

    /** While the heap is crowded, what has expired must not wait for the next interval. */
    private static final long EXPIRE_WHILE_CROWDED_MS = 30_000;

    private final TimerScheduler<CoordinatorShard.Command> timers;
    private final ShardTerm term;
    private final AppendPipeline pipeline;
    private final OpenTransactions transactions;
    private final HostedEntities entities;
    private final Function<String, CoordinatorCommand> expire;
    private long expiredAtMs;

    private ServingShard(
            ActorContext<CoordinatorShard.Command> context,
            TimerScheduler<CoordinatorShard.Command> timers,
            ShardTerm term,
            ReplayedState replayed) {
        super(context);
        this.timers = timers;
        this.term = term;
        this.transactions = replayed.transactions();
        this.entities = new HostedEntities(context, timers, term, replayed.idle());
        this.expire = term.kind()::expire;
        this.expiredAtMs = term.moments().now().steadyMs();
        this.pipeline = new AppendPipeline(term, context.getSelf());
    }

    static Behavior<CoordinatorShard.Command> create(
            ActorContext<CoordinatorShard.Command> context,
            TimerScheduler<CoordinatorShard.Command> timers,
            ShardTerm term,
            ReplayedState replayed,
            HeldCommands held) {
        ServingShard shard = new ServingShard(context, timers, term, replayed);
        try {
            replayed.busy().forEach(shard.entities::host);
        } catch (RuntimeException failure) {
            shard.logFailure(failure);
            held.refuse(Errors.NOT_COORDINATOR);
            return shard.resign();
        }
        held.handOver(shard::execute);
        timers.startTimerWithFixedDelay(
                CoordinatorShard.Expire.INSTANCE, term.kind().expiryInterval());
        if (term.kind().keepsExpired()) {
            timers.startTimerWithFixedDelay(
                    CoordinatorShard.Relieve.INSTANCE, Duration.ofMillis(EXPIRE_WHILE_CROWDED_MS));
        }
        if (term.kind().expiresOnLoad() || term.tally().account().isCrowded()) {
            timers.startSingleTimer("first expiry", CoordinatorShard.Expire.INSTANCE, FIRST_EXPIRY);
        }
        if (shard.entities.size() > 0) {
            LOG.info(
                    "serving partition={} epoch={} {}={}",
                    term.partition().id().topicPartition(),
                    term.leaderEpoch(),
                    term.kind().entities(),
                    shard.entities.size());
        }
        return shard;
    }

    @Override
    public Receive<CoordinatorShard.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(CoordinatorShard.Execute.class, this::onExecute)
                .onMessage(CoordinatorShard.Write.class, this::onWrite)
                .onMessage(CoordinatorShard.Flush.class, this::onFlush)
                .onMessage(CoordinatorShard.Appended.class, this::onAppended)
                .onMessage(CoordinatorShard.Listed.class, this::onListed)
                .onMessage(CoordinatorShard.Idle.class, this::onIdle)
                .onMessage(CoordinatorShard.Rest.class, this::onRest)
                .onMessage(CoordinatorShard.SweepOn.class, this::onSweepOn)
                .onMessage(CoordinatorShard.ListEntities.class, this::onListEntities)
                .onMessage(CoordinatorShard.Expire.class, this::onExpire)
                .onMessage(CoordinatorShard.Relieve.class, this::onRelieve)
                .onMessage(CoordinatorShard.TellAll.class, this::onTellAll)
                .onMessage(CoordinatorShard.EndTransaction.class, this::onEndTransaction)
                .onMessage(CoordinatorShard.Resign.class, resign -> resign())
                .onSignal(ChildFailed.class, this::onEntityFailed)
                .onSignal(PostStop.class, this::onStop)
                // What was still under way when loading ended.
                .onAnyMessage(late -> this)
                .build();
    }

    private Behavior<CoordinatorShard.Command> onExecute(CoordinatorShard.Execute execute) {
        execute(execute.command());
        return this;
    }

    private void execute(CoordinatorCommand command) {
        if (!term.lasts()) {
            command.refuse(Errors.NOT_COORDINATOR);
            return;
        }
        try {
            entities.execute(command);
        } catch (RuntimeException failure) {
            logFailure(failure);
            command.refuse(Errors.UNKNOWN_SERVER_ERROR);
        }
    }

    private Behavior<CoordinatorShard.Command> onWrite(CoordinatorShard.Write write) {
        if (entities.accepts(write)) {
            pipeline.add(write);
        }
        return this;
    }

    private Behavior<CoordinatorShard.Command> onFlush(CoordinatorShard.Flush flush) {
        pipeline.flush();
        return this;
    }

    private Behavior<CoordinatorShard.Command> onAppended(CoordinatorShard.Appended appended) {
        pipeline.answered(appended);
        if (appended.reply() instanceof AppendReply.Refused refused) {
            if (!AppendErrors.nothingWritten(refused.error())) {
                appended.end().ifPresent(end -> end.reply().complete(Errors.NOT_LEADER_OR_FOLLOWER));
                return resign();
            }
            LOG.warn(
                    "append refused: partition={} epoch={} error={} {}",
                    term.partition().id().topicPartition(),
                    term.leaderEpoch(),
                    refused.error(),
                    refused.message());
            Errors error =
                    AppendErrors.forClients(refused.error(), appended.writes().size());
            appended.writes().forEach(write -> write.entity().tell(new EntityActor.Refused(write.writeId(), error)));
            appended.end().ifPresent(end -> end.reply().complete(refused.error()));
        } else {
            appended.writes().forEach(this::committed);
            appended.end().ifPresent(this::ended);
        }
        pipeline.flush();
        return this;
    }

    private void committed(CoordinatorShard.Write write) {
        write.records().forEach(transactions::note);
        write.entity().tell(new EntityActor.Committed(write.writeId()));
    }

    private void ended(CoordinatorShard.EndTransaction transaction) {
        TransactionEnd end = transaction.end();
        for (String id : transactions.end(end.producer().id())) {
            entities.replay(term.kind().transactionEnded(id, end.producer().id(), end.committed()));
        }
        transaction.reply().complete(Errors.NONE);
    }

    private Behavior<CoordinatorShard.Command> onEndTransaction(CoordinatorShard.EndTransaction end) {
        pipeline.add(end);
        return this;
    }

    private Behavior<CoordinatorShard.Command> onListed(CoordinatorShard.Listed listed) {
        entities.listed(listed.listing());
        return this;
    }

    private Behavior<CoordinatorShard.Command> onIdle(CoordinatorShard.Idle idle) {
        entities.isIdle(idle);
        if (term.tally().account().isCrowded()
                && term.moments().now().steadyMs() - expiredAtMs >= EXPIRE_WHILE_CROWDED_MS) {
            return onExpire(CoordinatorShard.Expire.INSTANCE);
        }
        return this;
    }

    private Behavior<CoordinatorShard.Command> onRest(CoordinatorShard.Rest rest) {
        entities.restAll();
        return this;
    }

    private Behavior<CoordinatorShard.Command> onSweepOn(CoordinatorShard.SweepOn on) {
        entities.sweepOn();
        return this;
    }

    private Behavior<CoordinatorShard.Command> onListEntities(CoordinatorShard.ListEntities list) {
        list.reply().add(entities.listings().filter(EntityListing::visible).filter(list.matches()));
        return this;
    }

    private Behavior<CoordinatorShard.Command> onExpire(CoordinatorShard.Expire due) {
        expiredAtMs = term.moments().now().steadyMs();
        entities.tellAll(expire);
        return this;
    }

    private Behavior<CoordinatorShard.Command> onRelieve(CoordinatorShard.Relieve due) {
        return term.tally().account().pressure() > 0 ? onExpire(CoordinatorShard.Expire.INSTANCE) : this;
    }

    private Behavior<CoordinatorShard.Command> onTellAll(CoordinatorShard.TellAll tellAll) {
        entities.tellAll(tellAll.command());
        return this;
    }

    private Behavior<CoordinatorShard.Command> onEntityFailed(ChildFailed failed) {
        // What it had in memory is lost: a new term starts from the log.
        logFailure(failed.cause());
        return resign();
    }

    private void logFailure(Throwable failure) {
        LOG.error(
                "one of the {} failed: partition={} epoch={}",
                term.kind().entities(),
                term.partition().id().topicPartition(),
                term.leaderEpoch(),
                failure);
    }

    private Behavior<CoordinatorShard.Command> onStop(PostStop stop) {
        pipeline.abandon();
        return this;
    }

    private Behavior<CoordinatorShard.Command> resign() {
        pipeline.abandon();
        entities.resign();
        return ResignedShard.create(getContext(), timers, term);
    }
}
