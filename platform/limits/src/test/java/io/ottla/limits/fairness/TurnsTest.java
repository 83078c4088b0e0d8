package io.ottla.limits.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private final Turns turns = new Turns(2);
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final List<String> started = new ArrayList<>();

    @Test
    void anotherPrincipalStartsAtOnceBesideALongQueue() {
        CompletableFuture<String> first = hold("mallory");
        CompletableFuture<String> second = hold("mallory");
        for (int more = 0; more < 1_000; more++) {
            hold("mallory");
        }
        hold("alice");
        hold("alice");
        assertThat(started).containsExactly("mallory", "mallory", "alice");

        first.complete("done");
        second.completeExceptionally(new IllegalStateException("failed"));
        assertThat(started).hasSize(3);
        later.forEach(Runnable::run);

        assertThat(started).containsExactly("mallory", "mallory", "alice", "mallory");
    }

    @Test
    void workThatThrowsEndsItsTurn() {
        for (int call = 0; call < 10; call++) {
            assertThat(turns.run("alice", later::add, () -> Integer.parseInt("no number")))
                    .isCompletedExceptionally();
        }

        assertThat(turns.run("alice", later::add, () -> 7)).isCompletedWithValue(7);
    }

    private CompletableFuture<String> hold(String principal) {
        CompletableFuture<String> work = new CompletableFuture<>();
        var unused = turns.hold(principal, later::add, () -> {
            started.add(principal);
            return work;
        });
        return work;
    }
}
