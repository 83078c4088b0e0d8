package io.ottla.actors.health;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.Warning;
import io.ottla.actors.health.state.WarningBook;
import io.ottla.actors.time.Uptime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The warnings of a node: an Akka extension, to which the node's parts add themselves as sources. Nobody withdraws a warning. It
 * stands as long as its source finds it, so there are never more than a few for each replica and log directory. Thread-safe.
 *
 * <pre>
 *   replicas, log directories, cleaner, cluster --look--> Warnings --> health endpoint, metrics, console, log
 * </pre>
 */
public final class Warnings implements Extension {
    private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

    /** A look visits every replica, and anybody may call the health endpoint. */
    private static final long FRESH_FOR_MS = 500;

    /** Looks without a caller date the warnings and get them into the log. */
    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    private static final ExtensionId<Warnings> ID = new ExtensionId<>() {
        @Override
        public Warnings createExtension(ActorSystem<?> system) {
            Warnings warnings = new Warnings();
            system.scheduler()
                    .scheduleWithFixedDelay(LOOK_EVERY, LOOK_EVERY, warnings::current, system.executionContext());
            return warnings;
        }
    };

    private final List<WarningSource> sources = new ArrayList<>();
    private final WarningBook book = new WarningBook();
    private final WarningLog log = new WarningLog();
    private List<Warning> latest = List.of();
    private long freshUntilMs;

    private Warnings() {}

    /** The warnings of the node that runs on this actor system. */
    public static Warnings of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** Asks this source from now on, as long as the actor system lives. */
    public synchronized void add(WarningSource source) {
        sources.add(source);
    }

    /** What is wrong, at most half a second ago: by kind, and of one kind the oldest first. Waits for no disk and no actor. */
    public synchronized List<Warning> current() {
        long nowMs = Uptime.ms();
        if (nowMs >= freshUntilMs) {
            Instant now = Instant.now();
            latest = book.update(findings(nowMs), now);
            log.update(latest, now);
            freshUntilMs = Uptime.ms() + FRESH_FOR_MS;
        }
        return latest;
    }

    /** A source that throws must neither hide the others nor make the node unready. */
    private List<Finding> findings(long nowMs) {
        List<Finding> findings = new ArrayList<>();
        for (WarningSource source : sources) {
            try {
                source.look(nowMs, findings::add);
            } catch (RuntimeException failure) {
                LOG.error("cannot collect the warnings of {}", source.getClass().getName(), failure);
            }
        }
        return findings;
    }
}
