package io.ottla.actors.health;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the heap's account current, and warns before it refuses anybody (safety rule P3). */
public record HeapWatch(HeapAccount heap) implements WarningSource {
    private static final Duration TEND_EVERY = Duration.ofSeconds(1);
    private static final int NAMED_HOLDERS = 3;

    /** Watches the account as long as the actor system lives. {@code recount} comes before each tending. */
    public static void start(ActorSystem<?> system, HeapAccount heap, Runnable recount) {
        Warnings.of(system).add(new HeapWatch(heap));
        Runnable tend = () -> {
            recount.run();
            heap.tend();
        };
        system.scheduler().scheduleWithFixedDelay(TEND_EVERY, TEND_EVERY, tend, system.executionContext());
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        if (!heap.isCrowded()) {
            return;
        }
        long failover = heap.used(HeapShare.FAILOVER);
        String largest = heap.largest(NAMED_HOLDERS).stream()
                .map(holding -> holding.holder() + " (" + mib(holding.bytes()) + ")")
                .collect(Collectors.joining(", "));
        HeapShare fullest = Stream.of(HeapShare.values())
                .filter(share -> share.kind() == HeapShare.Kind.HELD && share != HeapShare.FAILOVER)
                .max(Comparator.comparingLong(heap::used))
                .orElseThrow();
        String reason = "the node holds " + mib(heap.held() - failover)
                + (failover >> 20 > 0 ? ", and would hold " + mib(heap.held()) + " after a failover" : "")
                + "; refusals begin at " + mib(heap.limit()) + "; " + fullest.words() + " take "
                + mib(heap.used(fullest)) + "; the largest are " + largest
                + heap.recentRefusal().map(what -> "; it has refused " + what).orElse("");
        found.accept(Finding.of(WarningKind.MEMORY, "heap", reason, 0));
    }

    private static String mib(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
