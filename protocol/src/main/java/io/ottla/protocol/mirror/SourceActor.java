package io.ottla.protocol.mirror;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.mirror.LinkSettings;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the {@link SourceFetcher} of one link on this node. Its mailbox holds at most a few messages per partition and
 * connection. It runs on the blocking dispatcher, because connecting may read key stores.
 */
final class SourceActor extends AbstractBehavior<SourceActor.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(SourceActor.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    /** Failures that are closer together than this count as one outage, which is logged once. */
    private static final long OUTAGE_MS = 60_000;

    sealed interface Command {}

    record Fetch(SourcePartition partition, FetchFrom from) implements Command {}

    record Release(SourcePartition partition) implements Command {}

    record Remove(SourcePartition partition) implements Command {}

    private record Responded(Runnable handler) implements Command {}

    private record Wake() implements Command {}

    private record Check() implements Command {}

    private final TimerScheduler<Command> timers;
    private final OutboundContext node;
    private final String link;
    private final SourceLinks owner;
    private final Map<Trouble.Kind, Long> failedAtMs = new EnumMap<>(Trouble.Kind.class);
    private final SourceFetcher fetcher;
    private Map<String, String> settings;
    private long wakeAtMs;

    private SourceActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            OutboundContext node,
            String link,
            SourceLinks owner) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.link = link;
        this.owner = owner;
        this.settings = currentSettings();
        this.fetcher = new SourceFetcher(newContext());
        timers.startTimerWithFixedDelay(new Check(), CHECK_EVERY);
    }

    /** The actor resumes after a failure, because a restart would forget the partitions that wait for an answer. */
    static Behavior<Command> create(OutboundContext node, String link, SourceLinks owner) {
        Behavior<Command> actor = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new SourceActor(context, timers, node, link, owner)));
        return Behaviors.supervise(actor).onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Responded.class, responded -> step(responded.handler()))
                .onMessage(Fetch.class, fetch -> step(() -> fetcher.fetch(fetch.partition(), fetch.from())))
                .onMessage(Release.class, release -> step(release.partition()::release))
                .onMessage(Remove.class, remove -> step(() -> fetcher.remove(remove.partition())))
                .onMessage(Wake.class, wake -> step(() -> {}))
                .onMessage(Check.class, check -> owner.retire(link) ? Behaviors.stopped() : step(this::reconfigure))
                .onSignal(PostStop.class, stopped -> {
                    fetcher.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> step(Runnable work) {
        work.run();
        long waitMs = fetcher.advance();
        if (waitMs < CHECK_EVERY.toMillis()) {
            long atMs = node.steadyMs().getAsLong() + waitMs;
            if (!timers.isTimerActive(new Wake()) || atMs < wakeAtMs) {
                wakeAtMs = atMs;
                timers.startSingleTimer(new Wake(), Duration.ofMillis(waitMs));
            }
        }
        return this;
    }

    private void reconfigure() {
        Map<String, String> current = currentSettings();
        if (!current.equals(settings)) {
            settings = current;
            fetcher.configure(newContext());
        }
    }

    private Map<String, String> currentSettings() {
        Map<String, String> current = new HashMap<>(node.metadata().image().config(Links.resource(link)));
        current.keySet().removeIf(name -> !LinkSettings.affectsBrokers(name));
        return current;
    }

    private SourceContext newContext() {
        ActorRef<Command> self = getContext().getSelf();
        return new SourceContext(
                LinkSettings.of(settings),
                owner.network(link),
                handler -> self.tell(new Responded(handler)),
                node.steadyMs(),
                this::logOnce);
    }

    private void logOnce(Problem problem) {
        long nowMs = node.steadyMs().getAsLong();
        Long previousMs = failedAtMs.put(problem.kind(), nowMs);
        if (previousMs == null || nowMs - previousMs > OUTAGE_MS) {
            LOG.warn("link {}: {}", link, problem.reason());
        }
    }
}
