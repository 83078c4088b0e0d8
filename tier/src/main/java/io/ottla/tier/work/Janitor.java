package io.ottla.tier.work;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.Reasons;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/** Deletes the objects that commits have dropped, and those of deleted topics. What it forgets or never learns, a sweep finds. */
final class Janitor {
    /** How often a partition, and the folders of deleted topics, are swept. */
    static final long SWEEP_EVERY_MS = 24 * 3_600_000L;

    private static final int MAX_KEYS = 100_000;
    private static final int MAX_JOBS = 16;
    private static final long WORRY_AFTER_MS = 60_000;

    /** Work that has failed is repeated within this time after its pause, unless it has gone to another node. */
    private static final long REPEATED_WITHIN_MS = 5_000;

    private final Shared shared;
    private final WorkerHost host;
    private final PriorityQueue<Dropped> dropped = new PriorityQueue<>(Comparator.comparingLong(Dropped::dueMs));
    private final Set<Uuid> purging = new HashSet<>();
    /** The deleted topics whose purge has been put off once. */
    private final Set<Uuid> doubted = new HashSet<>();

    private final Map<Uuid, Keeping> kept = new ConcurrentHashMap<>();
    private final LongAdder sweptBytes = new LongAdder();
    private int jobs;
    private int sweeps;
    private long pauseMs;
    private long pausedUntilMs;
    private long lateWritesDueMs;
    private boolean sweepingLateWrites;
    private volatile Lag lag = new Lag(0, 0, 0);
    private volatile Optional<Blockage> trouble = Optional.empty();

    /** Looks at the store right before a deletion. */
    interface Guard {
        boolean mayDelete(Indexes indexes) throws IOException;
    }

    private record Dropped(List<String> keys, Guard guard, long entries, long bytes, long dueMs) {}

    /** What commits have dropped and the store still has. */
    record Lag(long keys, long entries, long bytes) {}

    Janitor(Shared shared) {
        this.shared = shared;
        this.host = shared.host();
        this.lateWritesDueMs = host.uptimeMs() + deleteDelayMs();
    }

    private long deleteDelayMs() {
        return Math.min(SWEEP_EVERY_MS, host.settings().getLong("log.segment.delete.delay.ms"));
    }

    Lag lag() {
        return lag;
    }

    LongAdder sweptBytes() {
        return sweptBytes;
    }

    /** Why deletions have failed for a while; from any thread. */
    Optional<Blockage> trouble() {
        return trouble.filter(one -> host.uptimeMs() - one.sinceMs() >= WORRY_AFTER_MS);
    }

    /** Deletes these objects in their order, after the delay. Returns false if too many wait, so that a sweep must find them. */
    boolean delete(List<String> keys, Guard guard, long entries, long bytes, long delayMs) {
        if (lag.keys() + keys.size() > MAX_KEYS) {
            return false;
        }
        if (!keys.isEmpty()) {
            Dropped more =
                    new Dropped(keys, guard, entries, bytes, host.uptimeMs() + Math.min(SWEEP_EVERY_MS, delayMs));
            dropped.add(more);
            count(more, 1);
        }
        return true;
    }

    private void count(Dropped some, int sign) {
        lag = new Lag(
                lag.keys() + (long) sign * some.keys().size(),
                lag.entries() + sign * some.entries(),
                lag.bytes() + sign * some.bytes());
    }

    void tend() {
        if (!isReady()) {
            return;
        }
        long nowMs = host.uptimeMs();
        while (jobs < MAX_JOBS && !dropped.isEmpty() && dropped.element().dueMs() <= nowMs) {
            deleteNow(dropped.remove());
        }
        MetadataImage image = host.image();
        doubted.retainAll(image.tiers().tombstones().keySet());
        kept.keySet().removeIf(id -> !image.tiers().tombstones().containsKey(id) || !isChosen(image, id.hashCode()));
        image.tiers().tombstones().forEach((topicId, tombstone) -> {
            if (jobs < MAX_JOBS && isChosen(image, topicId.hashCode()) && !purging.contains(topicId)) {
                tombstone
                        .kept()
                        .ifPresentOrElse(why -> keep(image, topicId, tombstone), () -> purge(topicId, tombstone));
            }
        });
        if (nowMs >= lateWritesDueMs) {
            lateWritesDueMs = nowMs + SWEEP_EVERY_MS;
            if (isChosen(image, 0)) {
                sweepLateWrites();
            }
        }
        if (jobs + sweeps == 0 && nowMs - pausedUntilMs >= REPEATED_WITHIN_MS) {
            trouble = Optional.empty();
        }
    }

    /** Counts a partition's sweep that begins, or with -1 one that has ended. */
    void sweeping(int change) {
        sweeps += change;
    }

    /** Two brokers may overlap, because every step can be repeated. */
    private boolean isChosen(MetadataImage image, int hash) {
        List<Integer> able = image.tiers().reachedBy().stream()
                .filter(id -> image.liveBroker(id).isPresent() && image.tiers().serves(id))
                .sorted()
                .toList();
        return !able.isEmpty() && able.get(Math.floorMod(hash, able.size())) == host.nodeId();
    }

    private void deleteNow(Dropped due) {
        run(
                indexes -> {
                    for (String key : due.guard().mayDelete(indexes) ? due.keys() : List.<String>of()) {
                        indexes.store().delete(key);
                    }
                    return 0;
                },
                () -> count(due, -1),
                () -> dropped.add(due));
    }

    /** The topics that lack records of a kept copy; from any thread. */
    List<String> onlyCopies() {
        return kept.values().stream()
                .flatMap(one -> one.lackingTopic().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private void keep(MetadataImage image, Uuid id, Tombstone tombstone) {
        Optional<Keeping> known = Optional.ofNullable(kept.get(id));
        if (known.filter(one -> one.holdsFor(image)).isEmpty()) {
            purging.add(id);
            AtomicReference<Keeping> seen = new AtomicReference<>();
            run(
                    indexes -> {
                        seen.set(Keeping.look(
                                indexes, shared.binding().keys(), image, id, tombstone, known, host.wallMs()));
                        return 0;
                    },
                    () -> {
                        kept.put(id, Objects.requireNonNull(seen.get()));
                        purging.remove(id);
                    },
                    () -> purging.remove(id));
        } else if (known.get().isOver(host.wallMs(), host.settings().getLong("ottla.backup.retention.ms"))
                && !image.tiers().isLoadedFrom(id)) {
            purging.add(id);
            shared.commits().send(new TierChange.Erase(id), accepted -> purging.remove(id));
        }
    }

    private void purge(Uuid topicId, Tombstone tombstone) {
        purging.add(topicId);
        TopicPurge purge = new TopicPurge(shared.binding().keys().topic(topicId), tombstone);
        boolean waited = doubted.contains(topicId);
        AtomicBoolean ended = new AtomicBoolean();
        run(
                indexes -> {
                    OptionalLong bytes = purge.run(indexes, waited);
                    ended.set(bytes.isPresent());
                    return bytes.orElse(0);
                },
                () -> {
                    if (ended.get()) {
                        removeTombstone(topicId);
                    } else {
                        doubted.add(topicId);
                        host.after(2 * deleteDelayMs(), () -> purging.remove(topicId));
                    }
                },
                () -> purging.remove(topicId));
    }

    private void removeTombstone(Uuid topicId) {
        shared.commits().send(new TierChange.RemoveTombstone(topicId), accepted -> {
            purging.remove(topicId);
            host.after(deleteDelayMs(), this::sweepLateWrites);
        });
    }

    private void sweepLateWrites() {
        if (sweepingLateWrites) {
            return;
        }
        sweepingLateWrites = true;
        Predicate<Uuid> known = topicId -> host.image().topics().topic(topicId).isPresent()
                || host.image().tiers().tombstones().containsKey(topicId);
        Instant now = Instant.ofEpochMilli(host.wallMs());
        long keepMs = host.settings().getLong("ottla.unclaimed.logs.retention.ms");
        run(
                indexes ->
                        new Purge(indexes.store()).ofLateWrites(shared.binding().keys(), known, now, keepMs),
                () -> sweepingLateWrites = false,
                () -> {
                    sweepingLateWrites = false;
                    lateWritesDueMs = pausedUntilMs;
                });
    }

    private interface Deletion {
        /** Returns the bytes that a listing has shown and it has deleted. */
        long run(Indexes indexes) throws IOException;
    }

    private void run(Deletion deletion, Runnable done, Runnable failed) {
        jobs++;
        shared.jobs()
                .run(
                        Lane.DELETE,
                        () -> shared.binding().change(Priority.DELETION, deletion::run),
                        bytes -> {
                            jobs--;
                            swept(bytes);
                            done.run();
                            tend();
                        },
                        failure -> {
                            jobs--;
                            failed(failure);
                            failed.run();
                        });
    }

    /** A deletion or a sweep has failed. Keys that may not delete must not hold up the rounds, so only deletions pause. */
    void failed(Throwable failure) {
        long sinceMs = trouble.map(Blockage::sinceMs).orElse(host.uptimeMs());
        trouble = Optional.of(new Blockage(Blockage.Reason.STORE, Reasons.of(failure), sinceMs));
        pauseMs = host.uptimeMs() >= pausedUntilMs ? shared.keeper().nextPauseMs(pauseMs) : pauseMs;
        pausedUntilMs = host.uptimeMs() + pauseMs;
    }

    /** A sweep has succeeded. */
    void swept(long bytes) {
        sweptBytes.add(bytes);
        trouble = Optional.empty();
        pauseMs = 0;
    }

    /** Whether a deletion or a sweep may begin now. */
    boolean isReady() {
        return shared.keeper().isUsable() && host.uptimeMs() >= pausedUntilMs;
    }
}
