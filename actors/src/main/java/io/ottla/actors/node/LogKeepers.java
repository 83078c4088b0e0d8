package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import io.ottla.actors.checking.LogChecker;
import io.ottla.actors.cleaning.LogCleaner;
import io.ottla.actors.node.vitals.VitalActor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The log cleaner and the log checker, whose threads work on logs beside the replicas' actors. Thread-safe. */
final class LogKeepers {
    private final ActorRef<LogCleaner.Command> cleaner;
    private final ActorRef<LogChecker.Command> checker;
    private final CompletableFuture<Boolean> cleanerStopped = new CompletableFuture<>();
    private final CompletableFuture<Boolean> checkerStopped = new CompletableFuture<>();

    private LogKeepers(ActorRef<LogCleaner.Command> cleaner, ActorRef<LogChecker.Command> checker) {
        this.cleaner = cleaner;
        this.checker = checker;
    }

    static LogKeepers start(ActorSystem<?> system, LogChecker.Node node) {
        return new LogKeepers(
                system.systemActorOf(
                        LogCleaner.create(node.partitions(), node.metadata()::image, node.settings(), node.clock()),
                        VitalActor.LOG_CLEANER.path(),
                        Props.empty()),
                system.systemActorOf(LogChecker.create(node), VitalActor.LOG_CHECKER.path(), Props.empty()));
    }

    /** Completes when their threads have ended. */
    CompletionStage<?> stop() {
        cleaner.tell(new LogCleaner.Stop(cleanerStopped::complete));
        checker.tell(new LogChecker.Stop(checkerStopped::complete));
        return CompletableFuture.allOf(cleanerStopped, checkerStopped);
    }

    /** Whether this actor is the cleaner or the checker, and has not confirmed its stop yet. */
    boolean owesAnswer(VitalActor actor) {
        return (actor == VitalActor.LOG_CLEANER && !cleanerStopped.isDone())
                || (actor == VitalActor.LOG_CHECKER && !checkerStopped.isDone());
    }
}
