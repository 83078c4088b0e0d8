package io.ottla.actors.controller.state.liveness;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.retry.Backoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks which brokers answer the controller's heartbeats, and when a fenced broker may be unfenced (safety rules M2, M5). Only time in
 * which the controller itself ran counts: after a takeover, or a late tick of its own, every broker gets a fresh full interval. The broker
 * of a node that was just downed is fenced without this book.
 */
public final class LivenessBook {
    private static final long NEVER = Long.MIN_VALUE;

    private LivenessTiming timing;
    private final Map<Integer, Entry> entries = new HashMap<>();
    private long lastTickMs = NEVER;

    /** What is known of one registered process. */
    private static final class Entry {
        final UUID incarnation;
        long heardMs;
        long reportedMs = NEVER;
        boolean fenced;
        long fencedAtEvent;
        long servesSinceMs = NEVER;
        long mayServeMs = NEVER;
        long delayMs;

        Entry(UUID incarnation, long heardMs, boolean fenced) {
            this.incarnation = incarnation;
            this.heardMs = heardMs;
            this.fenced = fenced;
        }
    }

    /** A book that knows no broker yet. */
    public LivenessBook(LivenessTiming timing) {
        this.timing = timing;
    }

    /** The timing that holds now. */
    public LivenessTiming timing() {
        return timing;
    }

    /** Switches to another timing. The silence of every broker counts from now. */
    public void retime(LivenessTiming next, long nowMs) {
        timing = next;
        entries.values().forEach(entry -> entry.heardMs = nowMs);
    }

    /** Updates the book to the registered nodes of this image, and notes which of them were fenced or unfenced. */
    public void follow(MetadataImage image, long nowMs) {
        if (lastTickMs == NEVER) {
            // So that the first tick also notices a pause of the controller.
            lastTickMs = nowMs;
        }
        entries.keySet().retainAll(image.nodes().keySet());
        image.nodes().values().forEach(broker -> follow(image, broker, nowMs));
    }

    private void follow(MetadataImage image, BrokerImage broker, long nowMs) {
        Entry entry = entries.get(broker.id());
        if (entry == null || !entry.incarnation.equals(broker.incarnation())) {
            entry = new Entry(broker.incarnation(), nowMs, broker.fenced());
            entry.servesSinceMs = nowMs;
            entries.put(broker.id(), entry);
        } else if (broker.fenced() && !entry.fenced) {
            entry.fenced = true;
            entry.fencedAtEvent = image.sequenceNr();
            boolean calm = nowMs - entry.servesSinceMs >= timing.calmMs();
            entry.mayServeMs = nowMs + (calm ? 0 : entry.delayMs);
            entry.delayMs = new Backoff(timing.firstDelayMs(), timing.lastDelayMs()).nextMs(calm ? 0 : entry.delayMs);
        } else if (!broker.fenced() && entry.fenced) {
            entry.fenced = false;
            entry.servesSinceMs = nowMs;
        }
    }

    /** Call this before sending heartbeats. If the tick is late, the controller was paused, and every broker's silence counts from now. */
    public void tick(long nowMs) {
        if (lastTickMs != NEVER && nowMs - lastTickMs > timing.intervalMs() + timing.ownPauseMs()) {
            entries.values().forEach(entry -> entry.heardMs = nowMs);
        }
        lastTickMs = nowMs;
    }

    /** Records an answer to a heartbeat. It counts only if it comes from the broker's registered incarnation. */
    public void heard(int broker, UUID incarnation, long nowMs) {
        Entry entry = entries.get(broker);
        if (entry != null && entry.incarnation.equals(incarnation)) {
            entry.heardMs = nowMs;
        }
    }

    /** The brokers whose registered processes answer, including those that are still fenced because they are starting. */
    public Set<Integer> answering(long nowMs) {
        Set<Integer> result = new HashSet<>();
        entries.forEach((broker, entry) -> {
            if (nowMs - entry.heardMs <= timing.silenceMs()) {
                result.add(broker);
            }
        });
        return result;
    }

    /** The brokers that are to be fenced because they have been silent for too long; each is named once a second. */
    public List<Integer> silent(long nowMs) {
        List<Integer> result = new ArrayList<>();
        entries.forEach((broker, entry) -> {
            boolean told = entry.reportedMs != NEVER && nowMs - entry.reportedMs < 1_000;
            if (!entry.fenced && !told && nowMs - entry.heardMs > timing.silenceMs()) {
                entry.reportedMs = nowMs;
                result.add(broker);
            }
        });
        return result;
    }

    /**
     * Whether a fenced broker that has just answered may be unfenced.
     *
     * @param has the last metadata event that the broker has. The broker must have seen its own fencing
     */
    public boolean mayServe(int broker, UUID incarnation, long has, long nowMs) {
        Entry entry = entries.get(broker);
        return entry != null
                && entry.incarnation.equals(incarnation)
                && entry.fenced
                && has >= entry.fencedAtEvent
                && (entry.mayServeMs == NEVER || nowMs >= entry.mayServeMs);
    }
}
