package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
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
        pending.add(busy, "active");
        pending.add(busy, "silent");
        pending.progress(busy, "active");

        assertThat(pending.add(busy, "new")).contains("silent");
        pending.remove(busy, "silent");
        assertThat(pending.add(busy, "newer")).contains("active");
    }
}
