package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.TierSwitch;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.retry.Backoff;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether the node's store works and is the cluster's, binds a new one, and paces the node's retries. */
final class StoreKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(StoreKeeper.class);
    private static final long CHECK_EVERY_MS = 30_000;
    private static final long STORE_CHECK_TIMEOUT_MS = 15_000;

    /** Trouble that has lasted so long is reported, so that other replicas may lead. */
    private static final long OUTAGE_MS = 10_000;

    private final WorkerHost host;
    private final StoreBinding binding;
    private final Commits commits;
    private final LongSupplier random;
    private final CompletableFuture<@Nullable Void> firstCheck = new CompletableFuture<>();
    private Optional<String> checkedId = Optional.empty();
    private boolean checking;
    private boolean found;
    private boolean reporting;
    private boolean wasRefused;
    private long checkedAtMs;
    private long dueMs;
    private long pauseMs;
    private long pausedUntilMs;
    private volatile Optional<Blockage> trouble = Optional.empty();

    StoreKeeper(WorkerHost host, StoreBinding binding, Commits commits, LongSupplier random) {
        this.host = host;
        this.binding = binding;
        this.commits = commits;
        this.random = random;
    }

    /** Whether work on the store may begin now. */
    boolean isUsable() {
        return found && trouble.isEmpty() && host.uptimeMs() >= pausedUntilMs;
    }

    /** What is wrong with the store as a whole; from any thread. */
    Optional<Blockage> trouble() {
        return trouble;
    }

    /** Completes when the controller knows the outcome of the first check, or the cluster's level forbids one. */
    CompletionStage<@Nullable Void> firstCheck() {
        return firstCheck;
    }

    /** Whether the cluster has yet to learn that this node has its store. */
    boolean isStarting() {
        return !firstCheck.isDone();
    }

    void tend() {
        MetadataImage image = host.image();
        long nowMs = host.uptimeMs();
        if (image.node(host.nodeId()).isEmpty()) {
            return;
        }
        if (checking && nowMs - checkedAtMs > STORE_CHECK_TIMEOUT_MS) {
            note("the store or the controller has not answered for " + (STORE_CHECK_TIMEOUT_MS / 1_000) + " s");
        } else if (!checking
                && (nowMs >= dueMs || !checkedId.equals(image.tiers().storeId()))) {
            check(image);
        }
        reportOutage(image, nowMs);
    }

    private void reportOutage(MetadataImage image, long nowMs) {
        boolean reported = image.tiers().cutOff().contains(host.nodeId());
        boolean lasts =
                trouble.filter(one -> nowMs - one.sinceMs() >= OUTAGE_MS).isPresent();
        boolean news = reported ? found && trouble.isEmpty() : lasts;
        if (news && !reporting) {
            reporting = true;
            commits.send(new TierChange.ReportOutage(!reported), accepted -> reporting = false);
        }
    }

    private void check(MetadataImage image) {
        checking = true;
        checkedAtMs = host.uptimeMs();
        Optional<String> named = image.tiers().storeId();
        checkedId = named;
        boolean mayBind = TierSwitch.mayBind(image, host.nodeId());
        boolean triesWriting = wasRefused;
        String newId = String.format(Locale.ROOT, "%016x%016x", random.getAsLong(), random.getAsLong());
        new Jobs(host)
                .run(
                        Lane.BINDING,
                        () -> findOrMark(named, mayBind, newId, triesWriting),
                        isNamed -> {
                            wasRefused &= !triesWriting;
                            if (isNamed) {
                                report(named, true, Optional.empty());
                            } else {
                                commits.send(new TierChange.BindStore(named, newId), accepted -> bound(newId));
                            }
                        },
                        failure -> report(named, !isRefusal(failure), Optional.of(Reasons.of(failure))));
    }

    /** Returns true if the store is the named one, and false if it has been marked to become the cluster's. */
    private boolean findOrMark(Optional<String> named, boolean mayBind, String newId, boolean triesWriting)
            throws IOException {
        if (named.isPresent() && binding.finds(named.get(), Priority.REBUILD)) {
            if (triesWriting) {
                binding.tryWriting(host.nodeId());
            }
            return true;
        }
        if (named.isPresent() && !mayBind) {
            throw binding.foreign(named.get());
        }
        binding.mark(newId);
        return false;
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof StoreException ofStore && ofStore.kind() == StoreException.Kind.REFUSED;
    }

    private void bound(String newId) {
        if (!host.image().tiers().storeId().equals(Optional.of(newId))) {
            Jobs.Job<Boolean> unmark = () -> {
                binding.unmark(newId);
                return true;
            };
            new Jobs(host).run(Lane.BINDING, unmark, done -> {}, failure -> LOG.debug("{}", Reasons.of(failure)));
        }
        checking = false;
        dueMs = host.uptimeMs() + nextPauseMs(0);
        tend();
    }

    /** An outage leaves the broker's last report standing. */
    private void report(Optional<String> named, boolean mayBeRight, Optional<String> failure) {
        checking = false;
        found = failure.isEmpty();
        if (found) {
            trouble = Optional.empty();
            dueMs = host.uptimeMs() + CHECK_EVERY_MS;
        } else {
            note(failure.get());
            pauseMs = nextPauseMs(pauseMs);
            dueMs = host.uptimeMs() + pauseMs;
        }
        boolean reported = host.image().tiers().reachedBy().contains(host.nodeId());
        if (named.isPresent() && (reported ? !mayBeRight : found)) {
            commits.send(new TierChange.ReportStore(named.get(), found), accepted -> firstCheck.complete(null));
        } else {
            firstCheck.complete(null);
        }
    }

    private void note(String reason) {
        if (!firstCheck.isDone() && !trouble.map(Blockage::text).equals(Optional.of(reason))) {
            LOG.warn("tiered storage cannot be used: {}", reason);
        }
        long sinceMs = trouble.map(Blockage::sinceMs).orElse(host.uptimeMs());
        trouble = Optional.of(new Blockage(Blockage.Reason.STORE, reason, sinceMs));
    }

    /** A job has failed. If the store as a whole may be the cause, all of the node's jobs pause, and the store is checked. */
    void failed(Throwable failure) {
        wasRefused |= isRefusal(failure);
        long nowMs = host.uptimeMs();
        if (isOfWholeStore(failure) && nowMs >= pausedUntilMs) {
            pauseMs = nextPauseMs(pauseMs);
            pausedUntilMs = nowMs + pauseMs;
            dueMs = Math.min(dueMs, nowMs);
        }
    }

    static boolean isOfWholeStore(Throwable failure) {
        return failure instanceof StoreException ofStore
                && ofStore.kind() != StoreException.Kind.MISSING
                && ofStore.kind() != StoreException.Kind.DAMAGED;
    }

    /** A job has succeeded. */
    void worked() {
        pauseMs = 0;
    }

    /** The pause that follows one of this length; pass 0 after a success. */
    long nextPauseMs(long previousMs) {
        BrokerSettings settings = host.settings();
        long plainMs = new Backoff(
                        settings.getLong("remote.log.manager.task.retry.backoff.ms"),
                        settings.getLong("remote.log.manager.task.retry.backoff.max.ms"))
                .nextMs(previousMs);
        double share = (double) random.getAsLong() / Long.MAX_VALUE;
        return Math.max(
                1, Math.round(plainMs * (1 + share * settings.getDouble("remote.log.manager.task.retry.jitter"))));
    }
}
