package io.ottla.web.endpoint;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Checks the login of one stream each time it runs. A few checks may stay undecided, so that a busy node keeps valid
 * streams. Their number is limited, because a revoked user can keep the node busy. Thread-safe.
 */
final class LoginWatch implements Runnable {
    static final int MAX_UNDECIDED = 5;

    private final StreamGuard.Login login;
    private final Consumer<String> end;
    private final AtomicInteger undecided = new AtomicInteger();

    /** {@code end} gets the reason why the stream must end. */
    LoginWatch(StreamGuard.Login login, Consumer<String> end) {
        this.login = login;
        this.end = end;
    }

    @Override
    public void run() {
        if (undecided.incrementAndGet() > MAX_UNDECIDED) {
            end.accept("The credentials of this stream could not be checked again; reconnect");
            return;
        }
        // An exception that left this method would cancel all later checks.
        CompletableFuture.completedFuture(login)
                .thenCompose(StreamGuard.Login::isValid)
                .thenAccept(valid -> {
                    if (valid) {
                        undecided.set(0);
                    } else {
                        end.accept(
                                "The credentials of this stream have expired or were revoked; reconnect with valid ones");
                    }
                });
    }
}
