package io.ottla.tier.work;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.limits.retry.Backoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Takes a node's changes to the controller, one request at a time. A change is sent until it is answered, so that its outcome is
 * known (safety rule T1). Bounded by the partitions that the node leads: each has at most three changes here.
 */
final class Commits {
    /** A change is answered within this time while there is a controller. */
    static final long USUAL_MS = 3_000;

    private static final int MAX_IN_REQUEST = 200;

    /** Bounds the journal's writes for each node. */
    private static final long PAUSE_MS = 200;

    private static final Backoff BACKOFF = new Backoff(PAUSE_MS, 2_000);

    private final WorkerHost host;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private boolean busy;
    private long pauseMs;

    private record Waiting(TierChange change, Consumer<Boolean> answered) {}

    Commits(WorkerHost host) {
        this.host = host;
    }

    /** Tells {@code answered} whether the change is committed, once the node's metadata shows that. */
    void send(TierChange change, Consumer<Boolean> answered) {
        waiting.add(new Waiting(change, answered));
        if (!busy) {
            busy = true;
            host.after(0, this::sendNext);
        }
    }

    private void sendNext() {
        List<Waiting> batch = new ArrayList<>();
        while (batch.size() < MAX_IN_REQUEST && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        busy = !batch.isEmpty();
        if (busy) {
            host.ask(batch.stream().map(Waiting::change).toList())
                    .whenComplete((results, failure) -> host.after(0, () -> answered(batch, results)));
        }
    }

    private void answered(List<Waiting> batch, @Nullable List<AlterTiers.Result> results) {
        boolean open = results == null || results.stream().anyMatch(Commits::leavesOpen);
        pauseMs = open ? BACKOFF.nextMs(pauseMs) : PAUSE_MS;
        host.after(pauseMs, this::sendNext);
        for (int index = 0; index < batch.size(); index++) {
            if (results == null || leavesOpen(results.get(index))) {
                waiting.add(batch.get(index));
            } else {
                batch.get(index).answered().accept(results.get(index).error() == Errors.NONE);
            }
        }
    }

    private static boolean leavesOpen(AlterTiers.Result result) {
        return result.error() == Errors.NOT_CONTROLLER || result.error() == Errors.STALE_BROKER_EPOCH;
    }
}
