package io.ottla.coordinators.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.EntityListing;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.limits.heap.Charge;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entities of a serving shard. One has an actor only while it waits for something, and for a few seconds afterwards. The shard itself
 * answers what only reads an idle one.
 */
final class HostedEntities {
    private static final Logger LOG = LoggerFactory.getLogger(HostedEntities.class);

    /** A producer between two transactions keeps its actor, unless very many do. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private static final int MAX_LINGERING = 256;

    /** A sweep looks at so many entities before other messages get their turn. */
    private static final int SWEEP_STEP = 500;

    /** A sweep gives an actor to so many entities at a time. */
    private static final int MAX_SWEPT = 32;

    private final ActorContext<CoordinatorShard.Command> context;
    private final TimerScheduler<CoordinatorShard.Command> timers;
    private final ShardTerm term;
    private final IdleEntities idle;
    private final Sweeps sweeps;
    private final Map<String, Hosted> hosted = new HashMap<>();

    /** What the actors of idle entities have said, the oldest first. */
    private final Map<String, CoordinatorShard.Idle> lingering = new LinkedHashMap<>();

    private final Set<String> swept = new HashSet<>();
    private boolean sweepsOn;

    HostedEntities(
            ActorContext<CoordinatorShard.Command> context,
            TimerScheduler<CoordinatorShard.Command> timers,
            ShardTerm term,
            IdleEntities idle) {
        this.context = context;
        this.timers = timers;
        this.term = term;
        this.idle = idle;
        this.sweeps = new Sweeps(idle::ids);
    }

    /** Gives an entity an actor. */
    void host(IdleEntities.Awake awake) {
        Entity entity = awake.entity();
        EntityListing listing = entity.listing();
        ActorRef<EntityActor.Command> actor = context.spawnAnonymous(EntityActor.create(
                context.getSelf(),
                entity,
                awake.charge(),
                term.overloaded(),
                term.kind().journal(entity),
                term.moments(),
                term.kind().writeTimeout()));
        context.watch(actor);
        hosted.put(entity.id(), new Hosted(actor, awake.charge(), listing));
    }

    /** Has a command carried out by its entity. */
    void execute(CoordinatorCommand command) {
        String id = command.entityId();
        if (hosted.containsKey(id)) {
            endSweepOf(id);
        } else if (command.mostlyReads() && answersIdle(command)) {
            return;
        } else {
            wake(id);
        }
        tell(id, new EntityActor.Execute(command));
    }

    /** Answers a command without an actor, unless that or a sweep has something to write. */
    private boolean answersIdle(CoordinatorCommand command) {
        String id = command.entityId();
        if (sweepWrites(id)) {
            return false;
        }
        Outcome outcome = idle.copy(id).decide(command, term.moments().now());
        if (!outcome.writes()) {
            outcome.answers().forEach(Answer::give);
        }
        return !outcome.writes();
    }

    private boolean sweepWrites(String id) {
        List<CoordinatorCommand> due = sweeps.dueFor(id);
        if (due.isEmpty() || !idle.has(id)) {
            return false;
        }
        Entity copy = idle.copy(id);
        return due.stream()
                .anyMatch(command -> copy.decide(command, term.moments().now()).writes());
    }

    private void wake(String id) {
        boolean known = idle.has(id);
        host(idle.wake(id));
        if (known) {
            sweeps.dueFor(id).forEach(command -> tell(id, new EntityActor.Execute(command)));
        }
    }

    /** Has an entity replay a record. An idle one has nothing in an open transaction. */
    void replay(CoordinatorRecord record) {
        tell(record.entityId(), new EntityActor.Replay(record));
    }

    private void tell(String id, EntityActor.Command message) {
        Hosted entity = hosted.get(id);
        if (entity != null) {
            entity.sent++;
            entity.actor.tell(message);
        }
    }

    /** Gives every entity the command that is made for its id. Idle ones get it a few at a time, and only if it makes them write. */
    void tellAll(Function<String, CoordinatorCommand> command) {
        hosted.keySet().forEach(id -> tell(id, new EntityActor.Execute(command.apply(id))));
        sweeps.add(command);
        sweepSoon();
    }

    void sweepOn() {
        sweepsOn = false;
        for (int step = 0; step < SWEEP_STEP; step++) {
            String id = swept.size() < MAX_SWEPT ? sweeps.next() : null;
            if (id == null) {
                return;
            }
            try {
                if (sweepWrites(id)) {
                    wake(id);
                    swept.add(id);
                }
            } catch (RuntimeException failure) {
                LOG.error("cannot look for what has expired, other entities are not affected: id={}", id, failure);
            }
        }
        sweepSoon();
    }

    private void endSweepOf(String id) {
        if (swept.remove(id)) {
            sweepSoon();
        }
    }

    private void sweepSoon() {
        if (!sweepsOn) {
            sweepsOn = true;
            context.getSelf().tell(CoordinatorShard.SweepOn.INSTANCE);
        }
    }

    /** Whether a write is to be appended. One that an actor sent while it was stopped is not, because its entity would miss it. */
    boolean accepts(CoordinatorShard.Write write) {
        Hosted entity = hosted.get(write.records().get(0).entityId());
        if (entity == null || !entity.actor.equals(write.entity())) {
            return false;
        }
        entity.wrote = true;
        return true;
    }

    void listed(EntityListing listing) {
        Hosted entity = hosted.get(listing.id());
        if (entity != null) {
            entity.listing = listing;
        }
    }

    /** An actor says that its entity is idle. */
    @SuppressWarnings("ReferenceEquality") // the constant stands for no form
    void isIdle(CoordinatorShard.Idle said) {
        Hosted entity = hosted.get(said.id());
        if (entity == null || !entity.actor.equals(said.actor())) {
            return;
        }
        entity.wrote = false;
        boolean wasSwept = swept.contains(said.id());
        endSweepOf(said.id());
        lingering.remove(said.id());
        if (wasSwept || said.form() == IdleEntity.NOTHING) {
            rest(said);
            return;
        }
        lingering.put(said.id(), said);
        int most = term.tally().account().isCrowded() ? MAX_LINGERING / 16 : MAX_LINGERING;
        while (lingering.size() > most) {
            CoordinatorShard.Idle oldest = lingering.values().iterator().next();
            lingering.remove(oldest.id());
            rest(oldest);
        }
        if (!timers.isTimerActive(CoordinatorShard.Rest.INSTANCE)) {
            timers.startSingleTimer(CoordinatorShard.Rest.INSTANCE, LINGER);
        }
    }

    /** Stops the actors that have lingered. */
    void restAll() {
        lingering.values().forEach(this::rest);
        lingering.clear();
    }

    private void rest(CoordinatorShard.Idle said) {
        Hosted entity = hosted.get(said.id());
        if (entity == null) {
            return;
        }
        if (entity.wrote || entity.sent != said.received()) {
            entity.actor.tell(EntityActor.SayIdleAgain.INSTANCE);
            return;
        }
        hosted.remove(said.id());
        context.unwatch(entity.actor);
        context.stop(entity.actor);
        idle.put(said.id(), said.form(), entity.charge);
    }

    Stream<EntityListing> listings() {
        return Stream.concat(hosted.values().stream().map(entity -> entity.listing), idle.listings());
    }

    int size() {
        return hosted.size() + idle.size();
    }

    /** Has all actors answer those who wait, and stop. */
    void resign() {
        hosted.values().forEach(entity -> {
            context.unwatch(entity.actor);
            entity.actor.tell(new EntityActor.Resign(Errors.NOT_COORDINATOR));
        });
        hosted.clear();
    }

    /** An entity's actor, and what the shard knows of it. */
    private static final class Hosted {
        private final ActorRef<EntityActor.Command> actor;
        private final Charge charge;
        private EntityListing listing;
        private long sent;

        /** Whether it has written since it last said that it was idle. */
        private boolean wrote;

        Hosted(ActorRef<EntityActor.Command> actor, Charge charge, EntityListing listing) {
            this.actor = actor;
            this.charge = charge;
            this.listing = listing;
        }
    }
}
