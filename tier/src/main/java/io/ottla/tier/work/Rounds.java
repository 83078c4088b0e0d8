package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.LogView;
import io.ottla.tier.copy.KeptUploads;
import io.ottla.tier.copy.ProgressListener;
import io.ottla.tier.copy.Round;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Runs one leader's listings, rounds and commits for one folder, one at a time, and pauses after failures. */
final class Rounds {
    private static final int MAX_ABANDONED = 1_000;
    private static final long STALL_MS = 5 * 60_000;
    private static final long IDLE = -1;

    private final Shared shared;
    private final WorkerHost host;
    private final Lane lane;
    private final Owner owner;
    /** The objects of failed rounds. They may go once another round has committed their version without them. */
    private final Set<String> abandoned = new LinkedHashSet<>();

    private final KeptUploads kept = new KeptUploads();

    private Queue<String> ofLastRound = new ConcurrentLinkedQueue<>();
    private Optional<Blockage> failure = Optional.empty();
    private boolean working;
    private long commitSinceMs = IDLE;
    private long pauseMs;
    private long retryAtMs;
    private volatile long progressAtMs = IDLE;
    private volatile boolean ended;

    /** Who decides what is due. */
    interface Owner {
        void lookAgain();

        /** What it shows now. */
        Optional<Blockage> shown();

        /** Work has failed, after it had begun so many entries. */
        void failed(Throwable cause, int entries);
    }

    /** Waits for the store. */
    interface Filling {
        Round.Result run(Round round) throws IOException;
    }

    Rounds(Shared shared, Lane lane, Owner owner) {
        this.shared = shared;
        this.host = shared.host();
        this.lane = lane;
        this.owner = owner;
    }

    /** Begins nothing more, and ends the work under way at its next step. */
    void end() {
        ended = true;
    }

    /** From any thread. */
    boolean hasEnded() {
        return ended;
    }

    boolean isReady() {
        return !working && host.uptimeMs() >= retryAtMs && shared.keeper().isUsable();
    }

    boolean hasFailed() {
        return failure.isPresent();
    }

    /** Nothing is due, so an earlier failure counts no more. */
    void rest() {
        failure = Optional.empty();
    }

    /** Looks at the store. {@code done} returns the pause before the next work. */
    <T> void list(StoreBinding.Change<T> listing, ToLongFunction<T> done) {
        work(listing, found -> {
            failure = Optional.empty();
            working = false;
            retryAtMs = host.uptimeMs() + done.applyAsLong(found);
            owner.lookAgain();
        });
    }

    /** Runs a round, and asks for its commit. {@code committed} also gets the objects of failed rounds. */
    void round(
            Round.Task task,
            Filling filling,
            Function<TierPointer, TierChange> publish,
            BiConsumer<Round.Result, List<String>> committed) {
        Queue<String> written = new ConcurrentLinkedQueue<>();
        ofLastRound = written;
        work(indexes -> filling.run(new Round(task, indexes, shared.tools(), this::step, written, kept)), result -> {
            shared.keeper().worked();
            failure = Optional.empty();
            pauseMs = 0;
            written.forEach(abandoned::remove);
            written.clear();
            kept.clear();
            commit(publish.apply(result.pointer()), accepted -> {
                working = false;
                if (accepted) {
                    committed.accept(result, List.copyOf(abandoned));
                } else {
                    retryAtMs = host.uptimeMs() + shared.keeper().nextPauseMs(0);
                }
                abandoned.clear();
            });
        });
    }

    void commit(TierChange change, Consumer<Boolean> answered) {
        commitSinceMs = commitSinceMs == IDLE ? host.uptimeMs() : commitSinceMs;
        shared.commits().send(change, accepted -> {
            commitSinceMs = IDLE;
            answered.accept(accepted);
            owner.lookAgain();
        });
    }

    private <T> void work(StoreBinding.Change<T> work, Consumer<T> done) {
        working = true;
        Jobs.Job<T> job = () -> {
            try {
                step();
                return shared.binding().change(Priority.UPLOAD, work);
            } finally {
                progressAtMs = IDLE;
            }
        };
        shared.jobs().run(lane, job, done, this::failed);
    }

    private void step() throws ProgressListener.Voided {
        progressAtMs = host.uptimeMs();
        if (ended) {
            throw new ProgressListener.Voided();
        }
    }

    private void failed(Throwable cause) {
        working = false;
        ofLastRound.stream().limit(MAX_ABANDONED - abandoned.size()).forEach(abandoned::add);
        ofLastRound.clear();
        pauseMs = shared.keeper().nextPauseMs(pauseMs);
        retryAtMs = host.uptimeMs() + pauseMs;
        if (!(cause instanceof ProgressListener.Voided)) {
            shared.keeper().failed(cause);
            owner.failed(cause, kept.entries());
            failure = Optional.of(continued(
                    StoreKeeper.isOfWholeStore(cause) ? Blockage.Reason.STORE : Blockage.Reason.DAMAGED,
                    Reasons.of(cause)));
        }
    }

    /** What the store or the controller holds up. */
    Optional<Blockage> blockage(boolean needsStore) {
        long nowMs = host.uptimeMs();
        long progressMs = progressAtMs;
        Optional<Blockage> ofStore = shared.keeper().trouble().filter(trouble -> needsStore);
        if (ofStore.isPresent() || failure.isPresent()) {
            return ofStore.or(() -> failure);
        }
        if (progressMs != IDLE && nowMs - progressMs > STALL_MS) {
            return Optional.of(new Blockage(Blockage.Reason.STORE, "a request to the store does not end", progressMs));
        }
        return commitSinceMs != IDLE && nowMs - commitSinceMs > Commits.USUAL_MS
                ? Optional.of(new Blockage(Blockage.Reason.CONTROLLER, "the controller does not answer", commitSinceMs))
                : Optional.empty();
    }

    /** The blockage by a transaction that holds the last stable offset back. */
    Optional<Blockage> openTransaction(LogView log) {
        return log.lastStableOffset() < log.highWatermark()
                ? Optional.of(continued(
                        Blockage.Reason.OPEN_TRANSACTION,
                        "a transaction is open since offset " + log.lastStableOffset()))
                : Optional.empty();
    }

    /** A blockage that keeps the time of the present one, if that is the same. */
    Blockage continued(Blockage.Reason reason, String text) {
        long sinceMs = owner.shown()
                .filter(present -> present.reason() == reason
                        && (reason != Blockage.Reason.OPEN_TRANSACTION
                                || present.text().equals(text)))
                .map(Blockage::sinceMs)
                .orElse(host.uptimeMs());
        return new Blockage(reason, text, sinceMs);
    }
}
