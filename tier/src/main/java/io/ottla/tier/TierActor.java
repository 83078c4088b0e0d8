package io.ottla.tier;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.tier.work.TierWorker;
import java.time.Duration;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of a node's {@link TierWorker}. It runs on the dispatcher for blocking work, because it measures disks. */
final class TierActor {
    private static final Logger LOG = LoggerFactory.getLogger(TierActor.class);
    private static final long TICK_AFTER_FAILURE_MS = 1_000;

    private TierActor() {}

    /** What the actor can be told. */
    sealed interface Command {}

    /** A leader wants this log start. */
    record Advance(TopicIdPartition id, int leaderEpoch, long start) implements Command {}

    /** A job, a request or a pause of the worker has ended, and the worker goes on with this. */
    record Resume(Runnable step, long delayMs) implements Command {}

    private record Tick() implements Command {}

    /** Ticks the worker, and with it {@code alongside}, for as long as the node runs. */
    static Behavior<Command> create(TierWorker worker, Runnable alongside) {
        return Behaviors.setup(context -> {
            context.getSelf().tell(new Tick());
            return Behaviors.receiveMessage(command -> {
                long nextTickMs = TICK_AFTER_FAILURE_MS;
                try {
                    if (command instanceof Tick) {
                        alongside.run();
                        nextTickMs = worker.tick();
                    } else if (command instanceof Advance advance) {
                        worker.advance(advance.id(), advance.leaderEpoch(), advance.start());
                    } else if (command instanceof Resume resume && resume.delayMs() > 0) {
                        context.scheduleOnce(
                                Duration.ofMillis(resume.delayMs()), context.getSelf(), new Resume(resume.step(), 0));
                    } else if (command instanceof Resume resume) {
                        resume.step().run();
                    }
                } catch (RuntimeException failure) {
                    LOG.error("the work on tiered storage has failed, and goes on", failure);
                }
                if (command instanceof Tick) {
                    context.scheduleOnce(Duration.ofMillis(nextTickMs), context.getSelf(), command);
                }
                return Behaviors.same();
            });
        });
    }
}
