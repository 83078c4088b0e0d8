package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Load.Client;
import io.ottla.multinode.workload.Load.Work;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * Watches all clients of a run from threads of its own. It measures how long each stands still, and holds the two oracles.
 * <em>Progress</em> is {@link #awaitProgress}. <em>Truth</em> holds all the time: while a client stands still, some node warns, is
 * not ready, or does not answer.
 */
final class Watch implements AutoCloseable {
    private static final Duration SAMPLE_EVERY = Duration.ofMillis(100);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    /** The slowest warning comes after 10 s. Looks are counted instead of seconds, because the test itself may be starved. */
    private static final int SILENT_LOOKS_MAX = 30;
    /** A step or two may be answers from before a fault. */
    private static final Map<Work, Integer> STEPS = Map.of(Work.RECORDS, 20, Work.TRANSACTIONS, 2, Work.READS, 3);

    private final Supplier<Map<Client, Long>> progress;
    private final BooleanSupplier allSeemWell;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Map<Client, Step> lastSteps = new HashMap<>();
    private final Map<Work, Long> longestGapsMs = new EnumMap<>(Work.class);
    private final Silence silence = new Silence(SILENT_LOOKS_MAX);
    private volatile Optional<Throwable> failure = Optional.empty();

    private record Step(long count, long atNanos) {}

    Watch(List<Load> loads, List<OttlaProcess> nodes) {
        progress = () -> loads.stream()
                .flatMap(load -> load.progress().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        allSeemWell = () -> nodes.stream()
                .map(OttlaProcess::readiness)
                .allMatch(health -> health.status() == 200 && health.warnings().isEmpty());
        repeat(SAMPLE_EVERY, this::sample);
        repeat(LOOK_EVERY, () -> silence.look(progress.get(), allSeemWell));
    }

    /** Waits until every client with this work has got further. */
    void awaitProgress(Set<Work> work) {
        Map<Client, Long> before = progress.get();
        await("progress of " + work, () -> {
            Map<Client, Long> now = progress.get();
            assertThat(before.keySet().stream()
                            .filter(client -> work.contains(client.work()))
                            .filter(client -> now.get(client) < before.get(client) + STEPS.get(client.work()))
                            .map(Client::name)
                            .sorted())
                    .as("clients that stand still")
                    .isEmpty();
        });
    }

    /** The same for all clients. */
    void awaitProgress() {
        awaitProgress(Set.of(Work.values()));
    }

    /** Waits until the assertion holds. Fails at once if a client gives up, or the nodes hide a standstill. */
    void await(String what, ThrowingRunnable assertion) {
        Awaitility.await(what)
                .atMost(ClusterOfProcesses.WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsMatching(e -> e instanceof UncheckedIOException || e instanceof KafkaException)
                .failFast(this::assertNoFailure)
                .untilAsserted(assertion);
    }

    void assertNoFailure() {
        failure.ifPresent(thrown -> {
            throw new AssertionError(thrown.getMessage(), thrown);
        });
    }

    /** For each kind of work, the longest time that one client has stood still since the last call. */
    synchronized String takeGaps() {
        String gaps = longestGapsMs.entrySet().stream()
                .map(gap -> gap.getKey().name().toLowerCase(Locale.ROOT) + " " + gap.getValue() + " ms")
                .collect(Collectors.joining(", "));
        longestGapsMs.clear();
        return gaps;
    }

    private synchronized void sample() {
        long now = System.nanoTime();
        progress.get().forEach((client, count) -> {
            Step last = lastSteps.computeIfAbsent(client, first -> new Step(count, now));
            longestGapsMs.merge(client.work(), TimeUnit.NANOSECONDS.toMillis(now - last.atNanos()), Math::max);
            if (count != last.count()) {
                lastSteps.put(client, new Step(count, now));
            }
        });
    }

    private void repeat(Duration pause, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException | AssertionError thrown) {
                failure = failure.or(() -> Optional.of(thrown));
            }
        };
        var unused = threads.scheduleWithFixedDelay(guarded, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
