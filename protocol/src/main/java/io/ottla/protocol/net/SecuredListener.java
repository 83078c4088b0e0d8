package io.ottla.protocol.net;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.listener.ListenerSecurity;
import io.ottla.protocol.net.frames.LoginFrames;
import io.ottla.protocol.net.memory.RequestMemory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The bounded resources that the logins of one listener share. A flood of logins at one listener uses none of another's. Thread-safe. */
final class SecuredListener {
    /** Half of the share, because a growing buffer doubles. */
    private static final long LOGIN_MEMORY_BYTES = HeapShare.LARGE_LOGINS.bytes() / 2;

    /** A message of the ordinary size, and as much that was sent ahead. */
    private static final int PENDING_LOGIN_BYTES = 2 * LoginFrames.FREE_BYTES;

    private static final String MAX_PENDING = "ottla.authentication.max.pending";

    private final Supplier<ListenerSecurity> security;
    private final LoginChecks plainChecks;
    private final LoginChecks otherChecks;
    private final PendingLogins<Authentication> pending;
    private final RequestMemory loginMemory = new RequestMemory(LOGIN_MEMORY_BYTES);
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(KafkaPort.class)::warn);

    SecuredListener(Supplier<ListenerSecurity> security) {
        this(security, SecuredListener::newThread);
    }

    SecuredListener(Supplier<ListenerSecurity> security, Supplier<Executor> threads) {
        this.security = security;
        this.plainChecks = new LoginChecks(threads.get());
        this.otherChecks = new LoginChecks(threads.get());
        int maxPending = maxPending(security.get().settings());
        this.pending = new PendingLogins<>(maxPending);
        WorkMeters work = HeapAccount.OF_PROCESS.work();
        work.watch(
                HeapShare.PENDING_LOGINS,
                (long) maxPending * PENDING_LOGIN_BYTES,
                pending,
                all -> (long) all.size() * PENDING_LOGIN_BYTES);
        work.watch(HeapShare.LARGE_LOGINS, 2 * LOGIN_MEMORY_BYTES, loginMemory, memory -> 2 * memory.heldBytes());
    }

    /** A small heap lowers the default, but never a number that the operator has set. */
    static int maxPending(BrokerSettings settings) {
        int wanted = settings.getInt(MAX_PENDING);
        return settings.isSet(MAX_PENDING) ? wanted : HeapShare.PENDING_LOGINS.count(PENDING_LOGIN_BYTES, wanted);
    }

    private static Executor newThread() {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(LoginChecks.MAX_QUEUED),
                new DefaultThreadFactory("kafka-login", true));
    }

    ListenerSecurity security() {
        return security.get();
    }

    /** PLAIN may derive keys for milliseconds, so it has its own thread. */
    LoginChecks checks(String mechanism) {
        return mechanism.equals("PLAIN") ? plainChecks : otherChecks;
    }

    RequestMemory loginMemory() {
        return loginMemory;
    }

    PendingLogins<Authentication> pending() {
        return pending;
    }

    RateLimitedLog warnings() {
        return warnings;
    }

    void close() {
        plainChecks.close();
        otherChecks.close();
    }
}
