package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.reply.WakeUps;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The clock stands still until a test moves it. */
class RoundExecutorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Semaphore disk = new Semaphore(0);
    private final RoundExecutor executor = new RoundExecutor(4, this::thread, nanos::get);

    @AfterEach
    void stop() throws InterruptedException {
        disk.release();
        executor.shutdown();
        assertThat(executor.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void oneThreadServesAllPartitionsOfARequestBeforeItWakesAnybody() {
        WakeUps.after(() -> {
            IntStream.range(0, 48).forEach(partition -> executor.execute(() -> append("p")));
            assertThat(threads).isEmpty();
        });

        await().until(() -> events.size() == 96);
        assertThat(events.subList(0, 48)).containsOnly("p appended");
        assertThat(threads).hasSize(1);
    }

    @Test
    void aLongRoundMakesItsWakeUpsAndCallsAnotherThread() {
        WakeUps.after(() -> {
            executor.execute(() -> {
                append("slow");
                nanos.addAndGet(RoundExecutor.ROUND_NANOS);
            });
            executor.execute(disk::acquireUninterruptibly);
            executor.execute(() -> append("last"));
        });

        await().until(() -> events.size() == 4);
        assertThat(events).containsExactly("slow appended", "slow answered", "last appended", "last answered");
    }

    @Test
    void aThreadThatWaitsForTheDiskHoldsBackNeitherLaterActorsNorEarlierAnswers() {
        WakeUps.after(() -> {
            executor.execute(() -> append("earlier"));
            executor.execute(disk::acquireUninterruptibly);
        });
        await().until(disk::hasQueuedThreads);
        nanos.addAndGet(RoundExecutor.ROUND_NANOS);

        executor.execute(() -> append("later"));
        await().until(() -> events.size() == 4 && threads.get(1).getState() == Thread.State.WAITING);
        executor.execute(() -> append("at once"));

        await().until(() -> events.contains("at once answered"));
        assertThat(events).contains("earlier answered", "later answered");
    }

    @Test
    void whatABlockedThreadHasLeftIsRescuedAlthoughNothingElseArrives() {
        WakeUps.after(() -> {
            executor.execute(() -> append("earlier"));
            executor.execute(disk::acquireUninterruptibly);
            executor.execute(() -> append("later"));
        });
        await().until(disk::hasQueuedThreads);
        nanos.addAndGet(RoundExecutor.ROUND_NANOS);

        executor.rescue();

        await().until(() -> events.containsAll(List.of("earlier answered", "later answered")));
    }

    @Test
    void losesNoTaskWhileThreadsFallAsleep() throws Exception {
        RoundExecutor real = new RoundExecutor(2, this::thread, System::nanoTime);
        Runnable client = () -> IntStream.range(0, 10_000)
                .forEach(task -> assertThat(CompletableFuture.supplyAsync(() -> task, real)
                                .orTimeout(60, TimeUnit.SECONDS)
                                .join())
                        .isEqualTo(task));
        try {
            CompletableFuture<?> other = CompletableFuture.runAsync(client);
            client.run();
            other.get();
        } finally {
            real.shutdown();
        }
    }

    @Test
    void reportsAFatalErrorAndGoesOn() {
        Error fatal = new NoClassDefFoundError("thrown by the test");
        WakeUps.after(() -> {
            executor.execute(() -> {
                throw fatal;
            });
            executor.execute(() -> append("next"));
        });

        await().until(() -> events.contains("next answered"));
        assertThat(uncaught).containsExactly(fatal);
    }

    @Test
    void finishesItsTasksAfterAShutdownAndTakesNoMore() {
        executor.execute(disk::acquireUninterruptibly);
        executor.execute(() -> append("queued"));

        executor.shutdown();
        disk.release();

        assertThatThrownBy(() -> executor.execute(() -> append("late"))).isInstanceOf(RejectedExecutionException.class);
        await().until(executor::isTerminated);
        assertThat(events).containsExactly("queued appended", "queued answered");
    }

    private void append(String name) {
        events.add(name + " appended");
        WakeUps.soon(() -> events.add(name + " answered"));
    }

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work);
        thread.setUncaughtExceptionHandler((failed, failure) -> uncaught.add(failure));
        threads.add(thread);
        return thread;
    }
}
