package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T2_ENTRIES_ARE_THE_STABLE_LOG;
import static io.ottla.tier.simulation.Invariant.T4_ONLY_UNNAMED_OBJECTS_GO;
import static io.ottla.tier.simulation.Invariant.T6_DELETED_STAYS_DELETED;
import static io.ottla.tier.simulation.Invariant.T8_OUTCOMES_NEVER_CHANGE;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.storage.LogView;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Loader;
import io.ottla.tier.store.SideBySide;
import io.ottla.tier.work.BackupSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/**
 * Compares copies and loaded logs with what the leaders wrote. Each batch is remembered with the one before it, so the last batch of a
 * copy tells all that came before, whatever compaction and elections have done since. Producers with odd ids abort all their transactions.
 */
final class BackupInvariants {
    private final World world;
    private final Cluster cluster;
    private final boolean compacted;
    private final Map<List<Long>, Written> written = new HashMap<>();
    private final Map<Uuid, TierPointer> committed = new HashMap<>();
    private final Loader loader;

    private record Written(Batch batch, Optional<Written> before) {}

    BackupInvariants(Cluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.compacted = cluster.shape.topicSettings().get("cleanup.policy").contains("compact");
        this.loader = new Loader(
                new Indexes(
                        cluster.store.bucket,
                        new IndexCache(() -> 0),
                        BackupSettings.of(cluster.shape.broker()).keys()),
                SideBySide.ONE_BY_ONE);
        cluster.afterChange = this::changed;
        cluster.beforeDeletion = this::deleting;
    }

    private static List<Long> idOf(Batch batch) {
        return List.of((long) batch.epoch(), batch.next());
    }

    /** Remembers the batches at the log's end that are new. */
    void learn(LogView log) {
        long end = log.logEndOffset();
        if (end > log.logStartOffset()
                && !written.containsKey(List.of((long) log.epochOf(end - 1).orElse(-1), end))) {
            Optional<Written> before = Optional.empty();
            for (Batch batch : Batch.local(log, log.logStartOffset())) {
                Optional<Written> earlier = before;
                before = Optional.of(written.computeIfAbsent(idOf(batch), first -> new Written(batch, earlier)));
            }
        }
    }

    private void changed(TierChange change) {
        if (change instanceof TierChange.Publish publish) {
            Uuid copy = publish.copy().orElseThrow();
            TierPointer now = cluster.journal.image().tiers().topic(copy).pointer(0);
            TierPointer before = committed.getOrDefault(copy, TierPointer.NONE);
            if (now.version() > before.version()) {
                committed.put(copy, now);
                world.trace("COMMIT", copy, now);
                world.check(now.start() >= before.start(), T6_DELETED_STAYS_DELETED, "{} follows {}", now, before);
                cluster.replicas().forEach(replica -> learn(replica.log()));
                compare("the copy", read(now), now.start());
                if (now.totals().bytes() < before.totals().bytes() && now.start() == before.start()) {
                    world.note(World.Event.RENEWAL);
                }
            }
        }
    }

    List<Batch> read(TierPointer pointer) {
        List<Batch> batches = new ArrayList<>();
        try {
            for (long offset = pointer.start();
                    offset < pointer.end();
                    offset = batches.get(batches.size() - 1).next()) {
                batches.addAll(Batch.in(loader.load(pointer, offset).batches()));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return batches;
    }

    /** These batches must be all that was written before the last of them, or give the same table. */
    void compare(String what, List<Batch> batches, long start) {
        if (batches.isEmpty()) {
            return;
        }
        Deque<Batch> all = new ArrayDeque<>();
        for (Optional<Written> one = Optional.of(written.get(idOf(batches.get(batches.size() - 1))));
                one.filter(any -> any.batch().next() > start).isPresent();
                one = one.get().before()) {
            all.addFirst(one.get().batch());
        }
        // A leader whose log was empty does not tell what came before.
        long from = Math.max(start, all.element().base());
        if (compacted) {
            world.check(
                    table(batches, from).equals(table(all, from)),
                    T6_DELETED_STAYS_DELETED,
                    "{} has the table {}, and not {}",
                    what,
                    table(batches, from),
                    table(all, from));
        } else {
            world.check(
                    batches.stream().filter(one -> one.next() > from).toList().equals(List.copyOf(all)),
                    T2_ENTRIES_ARE_THE_STABLE_LOG,
                    "{} has {}, and not {}",
                    what,
                    batches,
                    all);
        }
        batches.stream()
                .filter(one ->
                        one.kind() == Batch.Kind.MARKER && !one.timestamps().isEmpty())
                .forEach(one -> world.check(
                        one.commits() == (one.producer() % 2 == 0), T8_OUTCOMES_NEVER_CHANGE, "{} has {}", what, one));
    }

    /** Those of the records from this offset on. */
    static Set<Long> offsets(List<Batch> batches, long from) {
        Set<Long> offsets = new HashSet<>();
        batches.forEach(batch -> MemoryRecords.readableRecords(batch.bytes().duplicate())
                .records()
                .forEach(one -> offsets.add(one.offset())));
        offsets.removeIf(offset -> offset < from);
        return offsets;
    }

    private static Map<String, String> table(Collection<Batch> batches, long from) {
        Map<String, String> table = new TreeMap<>();
        for (Batch batch : batches) {
            if (batch.kind() == Batch.Kind.PLAIN
                    || (batch.kind() == Batch.Kind.TRANSACTIONAL && batch.producer() % 2 == 0)) {
                MemoryRecords.readableRecords(batch.bytes().duplicate())
                        .records()
                        .forEach(one -> {
                            if (one.offset() >= from) {
                                table.compute(
                                        Utils.utf8(one.key()),
                                        (key, old) -> one.hasValue() ? Utils.utf8(one.value()) : null);
                            }
                        });
            }
        }
        return table;
    }

    /** No object goes that a copy, a kept tombstone or a load names. */
    private void deleting(String key) {
        TiersImage tiers = cluster.journal.image().tiers();
        Stream.of(
                        tiers.topics().values().stream().map(copy -> copy.pointer(0)),
                        tiers.tombstones().values().stream()
                                .filter(one -> one.kept().isPresent())
                                .flatMap(one -> one.pointers().values().stream()),
                        tiers.backups().values().stream().flatMap(one -> one.load(0).stream()))
                .flatMap(some -> some)
                .forEach(pointer -> world.check(
                        !named(pointer).contains(key),
                        T4_ONLY_UNNAMED_OBJECTS_GO,
                        "{} is deleted under {}",
                        key,
                        pointer));
    }

    Set<String> named(TierPointer pointer) {
        try {
            return cluster.store.named(pointer);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
