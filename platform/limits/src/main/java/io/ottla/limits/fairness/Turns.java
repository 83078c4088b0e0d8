package io.ottla.limits.fairness;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives principals {@link Shares} of some threads (safety rule X3). Work starts on the calling thread while its principal has room, and
 * otherwise waits without a thread. Its users bound what waits. Thread-safe.
 */
public final class Turns {
    private final Shares running;
    private final FairQueue<Turn> queue = new FairQueue<>();

    private record Turn(String principal, Executor executor, CompletableFuture<Boolean> due) {}

    /** One principal may have so many turns at once. The threads must be half as many again, for the others. */
    public Turns(int size) {
        running = new Shares(size);
    }

    /** Runs work in a turn. If it has to wait, it starts on the executor. */
    public <T> CompletionStage<T> run(String principal, Executor later, Supplier<T> work) {
        return hold(principal, later, () -> CompletableFuture.completedFuture(work.get()));
    }

    /** Like {@link #run}, but the turn lasts until the work's stage completes. */
    public <T> CompletionStage<T> hold(String principal, Executor later, Supplier<CompletionStage<T>> work) {
        Turn turn = new Turn(principal, later, new CompletableFuture<>());
        CompletionStage<T> result =
                turn.due().thenCompose(due -> work.get()).whenComplete((value, failure) -> end(principal));
        if (takeOrQueue(turn)) {
            turn.due().complete(true);
        }
        return result;
    }

    private synchronized boolean takeOrQueue(Turn turn) {
        boolean taken = running.tryTake(turn.principal());
        if (!taken) {
            queue.add(turn.principal(), turn);
        }
        return taken;
    }

    private void end(String principal) {
        for (Turn next : release(principal)) {
            try {
                next.executor().execute(() -> next.due().complete(true));
            } catch (RejectedExecutionException stopping) {
                // The node stops, and the work is dropped with its connection.
                return;
            }
        }
    }

    /** Returns the turns that begin now. */
    private synchronized List<Turn> release(String principal) {
        running.add(principal, -1);
        List<Turn> due = new ArrayList<>(0);
        for (Turn next = nextDue(); next != null; next = nextDue()) {
            due.add(next);
        }
        return due;
    }

    private @Nullable Turn nextDue() {
        return queue.poll(running::tryTake);
    }
}
