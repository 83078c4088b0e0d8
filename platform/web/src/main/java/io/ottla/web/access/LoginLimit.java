package io.ottla.web.access;

import io.ottla.keys.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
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
            Supplier<Optional<Identity>> quickCheck,
            Supplier<LoginResult> check) {
        @Override
        public String toString() {
            return "a login from " + address;
        }
    }

    /** One call of the token issuer for a caller who has not logged in. It ends with exactly one of its methods. */
    interface Place {
        /** A place that nothing limits. */
        Place FREE = new Place() {
            @Override
            public void release() {}

            @Override
            public void fail(String reason) {}
        };

        /** The credentials were right, or the issuer did not decide. */
        void release();

        /** The credentials were wrong. The failure is logged and counted, and the place stays taken for a while. */
        void fail(String reason);
    }

    /**
     * A place for credentials that only the issuer can check, which takes too long for {@link #check}.
     *
     * @param holder whose places it takes: the address, or something that no stranger can present
     * @throws RejectedExecutionException that names the limit, if the holder has failed too often
     */
    default Place reserve(String address, String holder) {
        return Place.FREE;
    }

    /** The user whose credentials these are; empty for wrong ones. Fails if too many checks are waiting. */
    CompletionStage<Optional<Identity>> check(Attempt attempt);
}
