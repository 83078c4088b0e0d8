package io.ottla.web.access;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Decides when the credentials of a request are checked. Every password and token of the port passes it. Does not block. */
@FunctionalInterface
public interface LoginLimit {
    /** Checks everything at once, on the caller's thread. */
    LoginLimit NONE =
            attempt -> CompletableFuture.completedFuture(attempt.check().get().user());

    /**
     * The credentials of one request.
     *
     * @param address the caller's IP address
     * @param credentials the password with its user, or the token
     * @param heapBytes what the request holds while it waits
     * @param quickCheck gives the user if that needs no key derivation. An empty result decides nothing
     * @param check decides; it may take milliseconds
     */
    record Attempt(
            String address,
            String credentials,
            long heapBytes,
            Supplier<Optional<String>> quickCheck,
            Supplier<LoginResult> check) {
        @Override
        public String toString() {
            return "a login from " + address;
        }
    }

    /** The user whose credentials these are; empty for wrong ones. Fails if too many checks are waiting. */
    CompletionStage<Optional<String>> check(Attempt attempt);
}
