package io.ottla.protocol.net.sockets;

import akka.actor.typed.ActorSystem;
import akka.dispatch.Dispatcher;
import akka.dispatch.Dispatchers;
import akka.dispatch.ExecutorServiceFactoryProvider;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.MessageDispatcherConfigurator;
import com.typesafe.config.ConfigValueFactory;
import io.netty.channel.EventLoop;
import io.ottla.actors.reply.WakeUps;
import io.ottla.protocol.outbound.connection.Sockets;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import scala.concurrent.duration.Duration;

/** An Akka dispatcher that runs its actors on one event loop. Thread-safe. */
final class EventLoopDispatcher {
    /** The messages that an actor handles before the loop turns to other work. */
    private static final int THROUGHPUT = 16;

    private static final AtomicInteger LAST_NUMBER = new AtomicInteger();

    private final EventLoop loop;
    private final String id = "ottla.event-loop-dispatcher-" + LAST_NUMBER.incrementAndGet();

    EventLoopDispatcher(EventLoop loop) {
        this.loop = loop;
    }

    EventLoop loop() {
        return loop;
    }

    /** Returns its id in that actor system. */
    String registerIn(ActorSystem<?> system) {
        Dispatchers dispatchers = system.classicSystem().dispatchers();
        if (!dispatchers.hasDispatcher(id)) {
            dispatchers.registerConfigurator(id, new Configurator(dispatchers));
        }
        return id;
    }

    private final class Configurator extends MessageDispatcherConfigurator {
        private final MessageDispatcher dispatcher;

        Configurator(Dispatchers dispatchers) {
            super(
                    dispatchers.defaultDispatcherConfig().withValue("id", ConfigValueFactory.fromAnyRef(id)),
                    dispatchers.prerequisites());
            Tasks tasks = new Tasks(dispatchers.lookup(Sockets.DISPATCHER));
            ExecutorServiceFactoryProvider executors = (name, threads) -> () -> tasks;
            dispatcher = new Dispatcher(
                    this, id, THROUGHPUT, Duration.Zero(), executors, Duration.create(1, TimeUnit.SECONDS));
        }

        @Override
        public MessageDispatcher dispatcher() {
            return dispatcher;
        }
    }

    /** The port owns the loop, so Akka cannot shut it down. */
    private final class Tasks extends AbstractExecutorService {
        private final Executor akkaThreads;

        Tasks(Executor akkaThreads) {
            this.akkaThreads = akkaThreads;
        }

        /** An actor that outlives the port must still get its last messages, or its actor system would never terminate. */
        @Override
        public void execute(Runnable task) {
            try {
                loop.execute(() -> run(task));
            } catch (RejectedExecutionException portIsClosed) {
                akkaThreads.execute(task);
            }
        }

        /** Netty would only log a fatal error. On a thread of Akka it ends the actor system, and the node restarts. */
        private void run(Runnable task) {
            try {
                WakeUps.after(task);
            } catch (Error fatal) {
                akkaThreads.execute(() -> {
                    throw fatal;
                });
            }
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
