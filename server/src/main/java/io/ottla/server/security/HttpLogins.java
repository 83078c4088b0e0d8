package io.ottla.server.security;

import io.ottla.keys.Identity;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.metrics.AuthenticationMetrics;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.LoginChecks;
import io.ottla.protocol.sasl.LoginFailure;
import io.ottla.protocol.sasl.SecretHashes;
import io.ottla.web.access.LoginLimit;
import io.ottla.web.access.LoginResult;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Limits the guessing of passwords and tokens on the HTTP port. An address has a few places for checks, and wrong credentials
 * keep theirs until the failure delay is over. Without a free place, only credentials that have logged in from that address are
 * looked at, so the refusal does not tell right from wrong. {@link LoginChecks} limits the CPU time. Thread-safe.
 */
public final class HttpLogins implements LoginLimit {
    /** The name under which failures are counted, beside those of the Kafka listeners. */
    static final String LISTENER = "HTTP";

    static final int MAX_WAITING_PER_ADDRESS = 32;

    /** From here on an address has one place only, so that a few addresses cannot take all. */
    static final int CROWDED = 512;

    private static final int MAX_WAITING = 2 * CROWDED;
    static final long MAX_WAITING_BYTES = HeapShare.HTTP_LOGINS.bytes();
    static final int MAX_FAILED_SIGN_INS = 16;
    private static final int SIGN_IN_FAILURE_SECONDS = 10;
    private static final int MAX_KNOWN = 10_000;

    /** A signature cannot be guessed, and behind a proxy one client with an expired token must not shut the others out. */
    private static final Pattern SIGNED_TOKEN = Pattern.compile("(?i:bearer) +eyJ[\\w-]*+\\.[\\w-]++\\.");

    private final Supplier<CompletionStage<?>> delay;
    private final Supplier<CompletionStage<?>> signInDelay;
    private final RequestMetrics metrics;
    private final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(HttpLogins.class)::warn);
    private final LongAdder refusals = new LongAdder();
    private final SecretHashes known = new SecretHashes(MAX_KNOWN);

    /** By address and hash. Requests with equal credentials share one check. */
    private final Map<String, Map<String, CompletableFuture<Optional<Identity>>>> waiting = new HashMap<>();

    /** The places at the issuer, by holder. They are apart from those above, so that failed sign-ins keep no password out. */
    private final Map<String, Integer> signIns = new HashMap<>();

    private int waitingInAll;
    private final AtomicLong waitingBytes = new AtomicLong();

    private final LoginChecks checks = new LoginChecks(new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            task -> new Thread(task, "ottla-http-login")));

    public HttpLogins(long failureDelayMs, RequestMetrics metrics) {
        this(
                () -> new CompletableFuture<Boolean>().completeOnTimeout(true, failureDelayMs, TimeUnit.MILLISECONDS),
                () -> new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, SIGN_IN_FAILURE_SECONDS, TimeUnit.SECONDS),
                metrics);
    }

    /** {@code delay} starts one failure delay, and {@code signInDelay} that of a sign-in. */
    HttpLogins(Supplier<CompletionStage<?>> delay, Supplier<CompletionStage<?>> signInDelay, RequestMetrics metrics) {
        this.signInDelay = signInDelay;
        this.delay = delay;
        this.metrics = metrics;
        HeapAccount.OF_PROCESS.work().watch(HeapShare.HTTP_LOGINS, MAX_WAITING_BYTES, waitingBytes, AtomicLong::get);
    }

    @Override
    public CompletionStage<Optional<Identity>> check(Attempt attempt) {
        String hash = SecretHashes.of(attempt.address() + " " + attempt.credentials());
        boolean isKnown = known.contains(hash);
        if (isKnown || SIGNED_TOKEN.matcher(attempt.credentials()).lookingAt() || isQuiet(attempt.address())) {
            Optional<Identity> user = attempt.quickCheck().get();
            if (user.isPresent()) {
                if (!isKnown) {
                    known.add(hash);
                }
                return CompletableFuture.completedFuture(user);
            }
        }
        return enqueue(attempt, hash);
    }

    @Override
    public Place reserve(String address, String holder) {
        String key = SecretHashes.of(holder);
        if (!takeSignInPlace(key)) {
            refusals.increment();
            log.warn(System.nanoTime(), "refused a sign-in of " + address + ": too many have failed");
            throw new RejectedExecutionException("Too many sign-ins have failed (at most " + MAX_FAILED_SIGN_INS
                    + " in " + SIGN_IN_FAILURE_SECONDS + " s for one address); retry after that time");
        }
        return new Place() {
            @Override
            public void release() {
                freeSignInPlace(key);
            }

            @Override
            public void fail(String reason) {
                report(address, reason);
                signInDelay.get().thenRun(this::release);
            }
        };
    }

    private synchronized boolean takeSignInPlace(String key) {
        int places = signIns.size() >= CROWDED ? 1 : MAX_FAILED_SIGN_INS;
        if (signIns.getOrDefault(key, 0) >= places || signIns.size() >= MAX_WAITING) {
            return false;
        }
        signIns.merge(key, 1, Integer::sum);
        return true;
    }

    private synchronized void freeSignInPlace(String key) {
        signIns.computeIfPresent(key, (_, taken) -> taken == 1 ? null : taken - 1);
    }

    /** How many requests were refused because too many checks were waiting, or too many sign-ins had failed. */
    public long refusals() {
        return refusals.sum();
    }

    private synchronized boolean isQuiet(String address) {
        return !waiting.containsKey(address) && !isFull();
    }

    private boolean isFull() {
        return waitingInAll >= MAX_WAITING || waitingBytes.get() >= MAX_WAITING_BYTES;
    }

    private CompletionStage<Optional<Identity>> enqueue(Attempt attempt, String hash) {
        Optional<CompletableFuture<Optional<Identity>>> place = takePlace(attempt, hash);
        if (place.isEmpty()) {
            refusals.increment();
            log.warn(
                    System.nanoTime(),
                    "refused an HTTP request of " + attempt.address() + ": too many logins are waiting");
            return CompletableFuture.failedFuture(new RejectedExecutionException("too many logins are waiting"));
        }
        long bytes = attempt.heapBytes();
        waitingBytes.addAndGet(bytes);
        place.get().thenRun(() -> waitingBytes.addAndGet(-bytes));

        return place.get();
    }

    /** The result of an equal check that waits, or of a new one. Empty if there is no place. */
    private synchronized Optional<CompletableFuture<Optional<Identity>>> takePlace(Attempt attempt, String hash) {
        String address = attempt.address();
        Map<String, CompletableFuture<Optional<Identity>>> own = waiting.getOrDefault(address, Map.of());
        boolean heavy = waitingBytes.get() >= MAX_WAITING_BYTES / 2;
        if (own.containsKey(hash) && !heavy) {
            return Optional.of(own.get(hash));
        }
        if (own.size() >= (waitingInAll >= CROWDED || heavy ? 1 : MAX_WAITING_PER_ADDRESS) || isFull()) {
            return Optional.empty();
        }
        CompletableFuture<Optional<Identity>> fresh = new CompletableFuture<>();
        waiting.computeIfAbsent(address, _ -> new HashMap<>()).put(hash, fresh);
        waitingInAll++;
        checks.submit(address, () -> run(attempt, hash, fresh));
        return Optional.of(fresh);
    }

    private synchronized void freePlace(String address, String hash) {
        waitingInAll--;
        waiting.computeIfPresent(address, (_, own) -> {
            own.remove(hash);
            return own.isEmpty() ? null : own;
        });
    }

    /** The delay starts before the check, so a refusal takes equally long with and without a key derivation. */
    private boolean run(Attempt attempt, String hash, CompletableFuture<Optional<Identity>> result) {
        CompletionStage<?> delayed = delay.get();
        LoginResult verdict = verdict(attempt);
        Runnable answer = () -> {
            freePlace(attempt.address(), hash);
            result.complete(verdict.user());
        };
        if (verdict.user().isPresent()) {
            known.add(hash);
            answer.run();
            return true;
        }
        report(attempt.address(), verdict.reason());
        delayed.thenRun(answer);
        return false;
    }

    private void report(String address, String reason) {
        metrics.authentication(LISTENER).count(AuthenticationMetrics.Outcome.FAILED_AUTHENTICATION);
        log.warn(
                System.nanoTime(),
                "authentication failed listener=" + LISTENER + " client=" + address + ": "
                        + new LoginFailure(reason).getMessage());
    }

    private static LoginResult verdict(Attempt attempt) {
        try {
            return attempt.check().get();
        } catch (RuntimeException | StackOverflowError e) {
            // An exception's message may quote a secret.
            return LoginResult.refused("the credentials caused " + e.getClass().getName());
        }
    }
}
