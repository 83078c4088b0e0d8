package io.ottla.actors.node;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.ForkJoinExecutorConfigurator.AkkaForkJoinTask;
import akka.dispatch.MonitorableThreadFactory;
import akka.dispatch.ThreadPoolConfig;
import com.typesafe.config.Config;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadFactory;

/**
 * A fork-join executor for dispatchers in which busy actors cannot starve the others. A thread of Akka's own pool takes
 * work from outside only when its queue is empty, and an actor whose mailbox never drains keeps that queue filled.
 */
public final class FairForkJoin extends ExecutorServiceConfigurator {
    private final int threads;

    /** Akka calls this with the dispatcher's settings. The size comes from their {@code fork-join-executor}. */
    public FairForkJoin(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        Config size = dispatcher.getConfig("fork-join-executor");
        threads = ThreadPoolConfig.scaledPoolSize(
                size.getInt("parallelism-min"), size.getDouble("parallelism-factor"), size.getInt("parallelism-max"));
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threadFactory) {
        MonitorableThreadFactory ofSystem = (MonitorableThreadFactory) threadFactory;
        return () -> new Pool(threads, ofSystem.withName(ofSystem.name() + "-" + id));
    }

    private static final class Pool extends ForkJoinPool {
        Pool(int threads, ForkJoinWorkerThreadFactory factory) {
            super(threads, factory, MonitorableThreadFactory.doNothing(), /* asyncMode= */ true);
        }

        /** A thread that adds to its own queue puts one task from outside in front of the new one. */
        @Override
        public void execute(Runnable task) {
            if (equals(ForkJoinTask.getPool())) {
                ForkJoinTask<?> waiting = pollSubmission();
                if (waiting != null) {
                    execute(waiting);
                }
            }
            execute(task instanceof ForkJoinTask<?> mailbox ? mailbox : new AkkaForkJoinTask(task));
        }
    }
}
