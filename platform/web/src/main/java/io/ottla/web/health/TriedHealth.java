package io.ottla.web.health;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The health of a lazily started part: ready unless its last attempt to serve failed. After a failure each health check
 * triggers a retry, one at a time, because an unready part may receive no other requests. Thread-safe.
 */
public final class TriedHealth implements HealthCheck {
    private final String name;
    private final Supplier<Optional<String>> trouble;
    private final Supplier<CompletionStage<?>> tryAgain;
    private final AtomicBoolean trying = new AtomicBoolean();

    /**
     * Of a part.
     *
     * @param trouble why its last try failed, if it did
     * @param tryAgain has it try to serve, which changes the trouble
     */
    public TriedHealth(String name, Supplier<Optional<String>> trouble, Supplier<CompletionStage<?>> tryAgain) {
        this.name = name;
        this.trouble = trouble;
        this.tryAgain = tryAgain;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Health check() {
        Optional<String> reason = trouble.get();
        if (reason.isEmpty()) {
            return Health.ready();
        }
        if (trying.compareAndSet(false, true)) {
            tryAgain.get().whenComplete((done, failure) -> trying.set(false));
        }
        return new Health.NotReady(reason.get());
    }
}
