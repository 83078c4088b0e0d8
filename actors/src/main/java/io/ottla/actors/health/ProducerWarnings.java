package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.storage.ProducerMemory;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Warns while logs lack the memory for their active producers. */
public record ProducerWarnings(ProducerMemory memory, InstantSource clock) implements WarningSource {
    private static final long LASTS_MS = 60_000;

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        memory.lastShortage()
                .filter(shortage -> Math.abs(clock.millis() - shortage.atMs()) < LASTS_MS)
                .ifPresent(shortage -> found.accept(Finding.of(
                        WarningKind.MEMORY,
                        "idempotent producers",
                        "they fill their quarter of the heap, and " + shortage.partition() + " with "
                                + shortage.producers() + " has no room for more; look for a program that keeps"
                                + " making new producers",
                        0)));
    }
}
