package io.ottla.connect.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Target;
import io.ottla.connect.state.Unit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps one {@link UnitActor} for each assignment. A successor starts only after its predecessor has ended. */
final class Supervisor extends AbstractBehavior<Supervisor.Command> {
    sealed interface Command {}

    /** Replaces all assignments. */
    record Assign(List<Assignment> assignments) implements Command {}

    /** Ends the writes of units that may already run elsewhere. */
    record Abandon(List<Unit> units) implements Command {}

    /** Makes the tasks of a connector look for changed secrets. */
    record CheckSecrets(String connector) implements Command {}

    /** Stops all units, and then the supervisor. */
    record Shutdown() implements Command {}

    private record ChildEnded(Unit unit) implements Command {}

    private record Child(Assignment assignment, ActorRef<UnitActor.Command> actor) {}

    private final UnitActor.Environment environment;
    private final Map<Unit, Assignment> wanted = new LinkedHashMap<>();
    private final Map<Unit, Child> children = new HashMap<>();
    private final Set<Unit> stopping = new HashSet<>();
    private boolean shuttingDown;

    private Supervisor(ActorContext<Command> context, UnitActor.Environment environment) {
        super(context);
        this.environment = environment;
    }

    static Behavior<Command> create(UnitActor.Environment environment) {
        return Behaviors.setup(context -> new Supervisor(context, environment));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Assign.class, assign -> assign(assign.assignments()))
                .onMessage(Abandon.class, lost -> abandon(lost.units()))
                .onMessage(CheckSecrets.class, check -> checkSecrets(check.connector()))
                .onMessage(ChildEnded.class, ended -> onEnded(ended.unit()))
                .onMessage(Shutdown.class, shutdown -> {
                    shuttingDown = true;
                    return assign(List.of());
                })
                .build();
    }

    private Behavior<Command> assign(List<Assignment> assignments) {
        wanted.clear();
        assignments.forEach(assignment -> wanted.put(assignment.unit(), assignment));
        children.forEach((unit, child) -> {
            Assignment next = wanted.get(unit);
            if (next != null && next.continues(child.assignment())) {
                child.actor().tell(next.target() == Target.PAUSED ? UnitActor.Signal.PAUSE : UnitActor.Signal.RESUME);
            } else if (stopping.add(unit)) {
                child.actor().tell(UnitActor.Signal.STOP);
            }
        });
        return startMissing();
    }

    private Behavior<Command> abandon(List<Unit> units) {
        for (Unit unit : units) {
            Child child = children.get(unit);
            if (child != null) {
                child.actor().tell(UnitActor.Signal.ABANDON);
            } else {
                // The unit ended before the revocation arrived, which must not block its next run.
                environment.node().accept(new Message.Released(unit));
            }
        }
        return this;
    }

    private Behavior<Command> checkSecrets(String connector) {
        children.forEach((unit, child) -> {
            if (unit.connector().equals(connector)) {
                child.actor().tell(UnitActor.Signal.CHECK_SECRETS);
            }
        });
        return this;
    }

    private Behavior<Command> onEnded(Unit unit) {
        children.remove(unit);
        stopping.remove(unit);
        environment.node().accept(new Message.Released(unit));
        return startMissing();
    }

    private Behavior<Command> startMissing() {
        if (shuttingDown) {
            return children.isEmpty() ? Behaviors.stopped() : this;
        }
        wanted.forEach((unit, assignment) -> {
            if (!children.containsKey(unit)) {
                ActorRef<UnitActor.Command> actor =
                        getContext().spawnAnonymous(UnitActor.create(environment, assignment));
                getContext().watchWith(actor, new ChildEnded(unit));
                children.put(unit, new Child(assignment, actor));
            }
        });
        return this;
    }
}
