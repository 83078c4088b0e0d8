package io.ottla.mirror.job;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/** Runs the steps of a job, and restarts it with a growing pause when it fails. Spawn it on the blocking dispatcher. */
public final class JobActor {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The actor's timer. */
    public enum Step {
        NEXT
    }

    private JobActor() {}

    /** Failures are reported under the name. Creating a job must not fail. */
    public static Behavior<Step> create(String name, Problems problems, Supplier<? extends Job> jobs) {
        Behavior<Step> running = Behaviors.withTimers(timers -> {
            Job job = jobs.get();
            timers.startSingleTimer(Step.NEXT, PAUSE);
            return Behaviors.receive(Step.class)
                    .onMessageEquals(Step.NEXT, () -> {
                        step(name, problems, job);
                        timers.startSingleTimer(Step.NEXT, PAUSE);
                        return Behaviors.same();
                    })
                    .onSignal(PreRestart.class, signal -> close(job))
                    .onSignal(PostStop.class, signal -> close(job))
                    .build();
        });
        return Behaviors.supervise(running)
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(10), 0.2)
                        .withLoggingEnabled(false));
    }

    private static void step(String name, Problems problems, Job job) {
        try {
            job.step();
            if (job.hasRecovered()) {
                problems.clear(name);
            }
        } catch (RuntimeException | LinkageError e) {
            problems.report(name, Problems.describe(e) + "; retrying");
            throw new KafkaException(e);
        }
    }

    private static Behavior<Step> close(Job job) {
        job.close();
        return Behaviors.same();
    }
}
