package io.ottla.actors.node;

import akka.actor.Scheduler;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import scala.concurrent.ExecutionContext;

/** Gives the dispatcher of a log directory its {@link RoundExecutor}, with up to {@code threads} threads. */
public final class LogDirExecutor extends ExecutorServiceConfigurator {
    /** One tick of the scheduler, whose thread wakes that often anyway. */
    private static final Duration RESCUE_EVERY = Duration.ofMillis(50);

    private final int threads;
    private final Scheduler scheduler;

    /** Akka calls this with the dispatcher's settings. */
    public LogDirExecutor(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        scheduler = prerequisites.scheduler();
        threads = dispatcher.getInt("threads");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threadFactory) {
        MonitorableThreadFactory ofSystem = (MonitorableThreadFactory) threadFactory;
        return () -> start(ofSystem.withName(ofSystem.name() + "-" + id));
    }

    private ExecutorService start(ThreadFactory named) {
        RoundExecutor executor = new RoundExecutor(threads, named, System::nanoTime);
        rescueLater(executor);
        return executor;
    }

    private void rescueLater(RoundExecutor executor) {
        Runnable rescue = () -> {
            if (!executor.isShutdown()) {
                rescueLater(executor);
                executor.rescue();
            }
        };
        try {
            scheduler.scheduleOnce(RESCUE_EVERY, rescue, ExecutionContext.parasitic$.MODULE$);
        } catch (IllegalStateException schedulerStopped) {
            // The actor system ends.
        }
    }
}
