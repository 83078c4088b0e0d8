package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.listener.ListenerSecurity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class LoginFairnessTest {
    private final InetAddress busy = new InetSocketAddress("127.0.0.2", 0).getAddress();
    private final InetAddress quiet = InetAddress.getLoopbackAddress();

    @Test
    void anotherAddressWaitsForOneCheckOfAFullQueue() {
        List<Runnable> tasks = new ArrayList<>();
        List<String> checked = new ArrayList<>();
        LoginChecks checks = new LoginChecks(tasks::add);
        for (int i = 0; i < LoginChecks.MAX_QUEUED_PER_ADDRESS; i++) {
            checks.submit(busy, () -> checked.add("busy"));
        }
        assertThatThrownBy(() -> checks.submit(busy, () -> true)).isInstanceOf(RejectedExecutionException.class);
        checks.submit(quiet, () -> checked.add("quiet"));

        tasks.forEach(Runnable::run);

        assertThat(checked).startsWith("busy", "quiet", "busy").hasSize(LoginChecks.MAX_QUEUED_PER_ADDRESS + 1);
    }

    @Test
    void queuesTheChecksOfOneAddressUpToItsLimit() throws Exception {
        assertQueueLimit("MAX_QUEUED_PER_ADDRESS", check -> busy);
    }

    @Test
    void queuesTheChecksOfAllAddressesUpToTheListenersLimit() throws Exception {
        assertQueueLimit("MAX_QUEUED", check -> "address " + check % 8);
    }

    /** Queues checks while the listener's thread is busy. Each one that is accepted must run afterwards. */
    private void assertQueueLimit(String name, IntFunction<Object> addressOfCheck) throws Exception {
        int limit = Sizes.constant("net.LoginChecks", name);
        ListenerSecurity security = new ListenerSecurity(BrokerSettings.defaults(), Optional.empty(), Optional.empty());
        Sizes.ofLimit("net.LoginChecks", name, (count, within) -> {
            SecuredListener listener = new SecuredListener(() -> security);
            LoginChecks checks = listener.checks("PLAIN");
            CompletableFuture<Boolean> began = new CompletableFuture<>();
            CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
            CountDownLatch unchecked = new CountDownLatch(Math.min(count, limit));
            int refused = 0;
            try {
                checks.submit(quiet, () -> began.complete(true) && mayEnd.join());
                began.join();
                for (int check = 0; check < count; check++) {
                    try {
                        checks.submit(addressOfCheck.apply(check), () -> {
                            unchecked.countDown();
                            return true;
                        });
                    } catch (RejectedExecutionException full) {
                        refused++;
                    }
                }
            } finally {
                mayEnd.complete(true);
                listener.close();
            }
            assertThat(refused).as("refused of %d", count).isEqualTo(within ? 0 : count - limit);
            assertThat(unchecked.await(60, TimeUnit.SECONDS)).isTrue();
        });
    }

    @Test
    void aFailingAddressWaitsForTheBudgetWhileOthersPass() {
        AtomicLong nanos = new AtomicLong();
        Deque<Runnable> tasks = new ArrayDeque<>();
        List<String> checked = new ArrayList<>();
        LoginChecks checks = new LoginChecks(tasks::add, nanos::get);
        checks.submit(busy, () -> {
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            return false;
        });
        tasks.remove().run();
        checks.submit(busy, () -> checked.add("busy"));
        checks.submit(quiet, () -> checked.add("quiet"));

        tasks.remove().run();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        tasks.remove().run();

        assertThat(checked).containsExactly("quiet", "busy");
    }

    @Test
    void failuresTakeATwentiethOfTheTime() {
        FailureBudget budget = new FailureBudget(0);
        long costNanos = TimeUnit.MILLISECONDS.toNanos(10);
        long nowNanos = 0;
        for (int failure = 0; failure < 10_000; failure++) {
            nowNanos += budget.waitNanos(busy, nowNanos) + costNanos;
            budget.record(busy, true, costNanos, nowNanos);
        }
        assertThat(10_000.0 * (double) costNanos / (double) nowNanos).isBetween(0.049, 0.051);

        budget.record(busy, false, costNanos, nowNanos);
        assertThat(budget.waitNanos(busy, nowNanos)).isZero();
    }

    @Test
    void evictsTheLongestIdleConnectionOfTheBusiestAddress() {
        PendingLogins<String> pending = new PendingLogins<>(3);
        pending.add(quiet, "oldest");
        assertThat(pending.add(busy, "active")).isEmpty();
        assertThat(pending.add(busy, "silent")).isEmpty();
        pending.progress(busy, "active");

        assertThat(pending.add(busy, "new")).contains("silent");
        pending.remove(busy, "silent");
        assertThat(pending.add(busy, "newer")).contains("active");
    }
}
