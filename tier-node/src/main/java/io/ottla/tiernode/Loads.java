package io.ottla.tiernode;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.time.Uptime;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** Waits until restored topics have their records on the disks. The leaders load them, also without this job. */
record Loads(TierContext context, StatusCollector statuses) {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final long ASK_EVERY_MS = 2_000;
    /** A topic that stays blocked for so long fails. */
    private static final long PATIENCE_MS = 20_000;

    void await(Job job, Collection<String> topics) {
        Set<String> waiting = new TreeSet<>(job.executes ? topics : List.of());
        Map<String, Long> blockedSinceMs = new HashMap<>();
        long askAtMs = Uptime.ms() + ASK_EVERY_MS;
        waiting.removeIf(name -> !loads(name));
        while (!waiting.isEmpty()) {
            job.requireCaller();
            LockSupport.parkNanos(PAUSE.toNanos());
            waiting.removeIf(name -> !loads(name));
            if (Uptime.ms() >= askAtMs) {
                Map<String, String> problems =
                        statuses.collect(Optional.empty()).join().backupProblems();
                problems.keySet().retainAll(waiting);
                blockedSinceMs.keySet().retainAll(problems.keySet());
                problems.forEach((name, problem) -> {
                    if (Uptime.ms() - blockedSinceMs.computeIfAbsent(name, first -> Uptime.ms()) >= PATIENCE_MS) {
                        waiting.remove(name);
                        job.fail("topic", name, "it is not loaded yet, and its leaders go on trying: " + problem);
                    }
                });
                askAtMs = Uptime.ms() + ASK_EVERY_MS;
            }
        }
    }

    private boolean loads(String name) {
        MetadataImage image = context.image();
        return image.topics()
                .topic(name)
                .filter(topic -> !image.tiers().backup(topic.id()).loads().isEmpty())
                .isPresent();
    }
}
