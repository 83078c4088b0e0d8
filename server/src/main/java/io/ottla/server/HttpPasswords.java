package io.ottla.server;

import io.ottla.protocol.net.LoginChecks;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.sasl.PasswordLogin;
import io.ottla.web.peer.NodeKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the passwords of HTTP callers. Every request carries one, so correct passwords are cached as keyed hashes until the
 * user's credentials change. {@link LoginChecks} limits the CPU time of wrong passwords. Thread-safe.
 */
final class HttpPasswords {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPasswords.class);
    private static final int MAX_CACHED = 10_000;
    private static final int MAX_WAITING = 1_024;
    static final int MAX_WAITING_PER_ADDRESS = 32;

    private final PasswordLogin login;
    private final Function<String, Object> credentials;
    private final long failureDelayMs;
    private final NodeKey hashKey = NodeKey.random();
    private final Map<String, Object> verified = new ConcurrentHashMap<>();
    private final Map<Attempt, Check> pending = new HashMap<>();
    private final LoginChecks checks = new LoginChecks(new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            task -> new Thread(task, "ottla-http-login")));

    /** Requests with equal attempts share one check. */
    private record Attempt(String hash, Object credentials) {}

    private record Check(String address, CompletableFuture<Boolean> result) {}

    /** {@code credentials} gives a value that changes whenever a user's stored credentials do. */
    HttpPasswords(PasswordLogin login, Function<String, Object> credentials, long failureDelayMs) {
        this.login = login;
        this.credentials = credentials;
        this.failureDelayMs = failureDelayMs;
    }

    CompletionStage<Boolean> check(String user, String password, String address) {
        String hash = Base64.getEncoder()
                .encodeToString(hashKey.seal(
                        "password", user.getBytes(StandardCharsets.UTF_8), password.getBytes(StandardCharsets.UTF_8)));
        if (isCached(user, hash)) {
            return CompletableFuture.completedFuture(true);
        }
        return enqueue(
                new Attempt(hash, credentials.apply(user)),
                address,
                () -> isCached(user, hash) || verify(user, password, hash, address));
    }

    /** A wrong password counts against its address until the failure delay is over. */
    private synchronized CompletionStage<Boolean> enqueue(Attempt attempt, String address, Supplier<Boolean> work) {
        pending.values().removeIf(check -> check.result().isDone());
        Check running = pending.get(attempt);
        if (running != null) {
            return running.result();
        }
        long ofAddress = pending.values().stream()
                .filter(check -> check.address().equals(address))
                .count();
        if (ofAddress >= MAX_WAITING_PER_ADDRESS || pending.size() >= MAX_WAITING) {
            return CompletableFuture.failedFuture(new RejectedExecutionException("too many logins are waiting"));
        }
        CompletableFuture<Boolean> result = submit(address, work)
                .thenCompose(valid -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(valid, valid ? 0 : failureDelayMs, TimeUnit.MILLISECONDS));
        pending.put(attempt, new Check(address, result));
        return result;
    }

    private CompletableFuture<Boolean> submit(String address, Supplier<Boolean> work) {
        CompletableFuture<Boolean> verdict = new CompletableFuture<>();
        checks.submit(address, () -> {
            try {
                boolean valid = work.get();
                verdict.complete(valid);
                return valid;
            } catch (RuntimeException e) {
                verdict.completeExceptionally(e);
                return false;
            }
        });
        return verdict;
    }

    static void logFailure(String address, LoginFailure failure) {
        LOG.info("Failed HTTP authentication from {}: {}", address, failure.getMessage());
    }

    private boolean isCached(String user, String hash) {
        return credentials.apply(user).equals(verified.get(hash));
    }

    private boolean verify(String user, String password, String hash, String address) {
        // Read first, so that a change during the check invalidates the entry.
        Object stored = credentials.apply(user);
        try {
            login.check(user, password, Optional.empty());
            if (verified.size() >= MAX_CACHED) {
                verified.remove(verified.keySet().iterator().next());
            }
            verified.put(hash, stored);
            return true;
        } catch (LoginFailure failure) {
            logFailure(address, failure);
            return false;
        }
    }
}
