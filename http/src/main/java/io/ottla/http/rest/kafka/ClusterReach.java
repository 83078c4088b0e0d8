package io.ottla.http.rest.kafka;

import io.ottla.web.Futures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the cluster is reachable. A request may time out because of one topic, so a timeout only triggers a
 * probe of the cluster, whose result decides. Thread-safe.
 */
public final class ClusterReach {
    private static final int PROBE_TIMEOUT_MS = (int) Duration.ofSeconds(5).toMillis();

    private final Supplier<Admin> admin;
    private final AtomicReference<@Nullable CompletableFuture<String>> trying = new AtomicReference<>();
    private volatile @Nullable String trouble;

    ClusterReach(Supplier<Admin> admin) {
        this.admin = admin;
    }

    /** Why the cluster cannot be reached, if it could not be when it was last tried. */
    public Optional<String> trouble() {
        return Optional.ofNullable(trouble);
    }

    /** A request has failed: if it may be that nobody answered, the cluster is tried. */
    void suspect(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof TimeoutException || cause instanceof DisconnectException) {
            var _ = tryAgain();
        }
    }

    /** Tries the cluster, unless that is being done. */
    public CompletionStage<?> tryAgain() {
        CompletableFuture<String> mine = new CompletableFuture<>();
        CompletableFuture<String> running = trying.compareAndExchange(null, mine);
        if (running != null) {
            return running;
        }
        admin.get()
                .describeCluster(new DescribeClusterOptions().timeoutMs(PROBE_TIMEOUT_MS))
                .clusterId()
                .toCompletionStage()
                .whenComplete((id, failure) -> {
                    trouble = failure == null
                            ? null
                            : "its cluster cannot be reached: "
                                    + Futures.unwrap(failure).getMessage();
                    trying.set(null);
                    mine.complete(id);
                });
        return mine;
    }
}
