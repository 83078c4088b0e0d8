package io.ottla.web.access;

import io.ottla.web.endpoint.StreamGuard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Repeats the authentication of a stream. Most checks of a JWT read only its expiry, because verifying a signature each
 * time is too costly for thousands of streams. Thread-safe.
 */
final class StreamLogin implements StreamGuard.Login {
    static final int CHECKS_PER_AUTHENTICATION = 12;

    private final BooleanSupplier unexpiredJwt;
    private final StreamGuard.Login authentication;
    private final AtomicInteger checks = new AtomicInteger();

    StreamLogin(BooleanSupplier unexpiredJwt, StreamGuard.Login authentication) {
        this.unexpiredJwt = unexpiredJwt;
        this.authentication = authentication;
    }

    @Override
    public CompletionStage<Boolean> isValid() {
        if (checks.incrementAndGet() < CHECKS_PER_AUTHENTICATION && unexpiredJwt.getAsBoolean()) {
            return CompletableFuture.completedFuture(true);
        }
        return authentication.isValid().thenApply(valid -> {
            if (valid) {
                checks.set(0);
            }
            return valid;
        });
    }
}
