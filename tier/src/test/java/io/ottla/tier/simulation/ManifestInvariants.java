package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T12_ONLY_THE_CLUSTERS_STORE;
import static io.ottla.tier.simulation.Invariant.T2_ENTRIES_ARE_THE_STABLE_LOG;
import static io.ottla.tier.simulation.Invariant.T3_OBJECTS_NEVER_CHANGE;
import static io.ottla.tier.simulation.Invariant.T8_OUTCOMES_NEVER_CHANGE;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Checks the objects of a committed manifest against the oracle. */
record ManifestInvariants(World world, Store store, Journal journal) {
    void checkObjects(TierPointer before, TierPointer after) throws IOException {
        String stamp = String.format(Locale.ROOT, "/%020d-", after.version());
        for (String key : store.wrong.keys("")) {
            world.check(
                    !key.equals(after.manifest().orElseThrow().key()),
                    T12_ONLY_THE_CLUSTERS_STORE,
                    "{} is committed, and lies in another store",
                    key);
        }
        Set<String> inherited = store.named(before);
        for (String key : store.named(after)) {
            world.check(
                    store.bucket.objects.containsKey(key) && (inherited.contains(key) || key.contains(stamp)),
                    T3_OBJECTS_NEVER_CHANGE,
                    "{} names {}",
                    after,
                    key);
            if (key.endsWith(".page")) {
                world.seen.add(World.Event.PAGE);
            }
            if (key.endsWith(".1.log")) {
                world.seen.add(World.Event.SEVERAL_PIECES);
            }
        }
    }

    void checkEntries(TierPointer before, TierPointer after) throws IOException {
        Oracle oracle = journal.oracle();
        oracle.tieredOutcomes.tailMap(after.end()).clear();
        long next = -1;
        for (Entry entry : store.entries(after)) {
            world.check(
                    next < 0 ? entry.firstOffset() <= after.start() : entry.firstOffset() == next,
                    T2_ENTRIES_ARE_THE_STABLE_LOG,
                    "{} follows offset {} in {}",
                    entry,
                    next,
                    after);
            next = entry.nextOffset();
            if (!store.named(before).contains(Keys.summary(entry.stem()))) {
                checkNew(entry, oracle, after);
            }
        }
        world.check(
                !after.hasRecords() || next == after.end(),
                T2_ENTRIES_ARE_THE_STABLE_LOG,
                "the entries of {} end at {}",
                after,
                next);
    }

    private void checkNew(Entry entry, Oracle oracle, TierPointer pointer) throws IOException {
        List<Batch> batches = store.batches(entry);
        world.check(
                entry.nextOffset() <= oracle.highWatermark
                        && batches.equals(List.copyOf(oracle.between(entry.firstOffset(), entry.nextOffset()))),
                T2_ENTRIES_ARE_THE_STABLE_LOG,
                "{} holds {}, and the high watermark is {}",
                entry,
                batches,
                oracle.highWatermark);
        noteOutcomes(entry, batches, oracle);
        for (Batch batch : batches) {
            if (batch.kind() == Batch.Kind.TRANSACTIONAL && batch.base() >= Math.max(oracle.floor, pointer.start())) {
                Optional<Boolean> outcome = oracle.outcome(batch, oracle.highWatermark);
                world.check(
                        outcome.isPresent(),
                        T2_ENTRIES_ARE_THE_STABLE_LOG,
                        "{} is copied while its transaction is open",
                        batch);
                world.check(
                        outcome.equals(Optional.of(oracle.tieredOutcomes.get(batch.base()))),
                        T8_OUTCOMES_NEVER_CHANGE,
                        "the summary has another outcome for {}",
                        batch);
            }
        }
    }

    private void noteOutcomes(Entry entry, List<Batch> batches, Oracle oracle) throws IOException {
        List<AbortedTransaction> aborted = store.aborted(entry);
        batches.stream()
                .filter(batch -> batch.kind() == Batch.Kind.TRANSACTIONAL)
                .forEach(batch -> oracle.tieredOutcomes.put(
                        batch.base(),
                        aborted.stream()
                                .noneMatch(one -> one.producerId() == batch.producer()
                                        && one.firstOffset() <= batch.base()
                                        && batch.base() < one.lastOffset())));
    }

    /** Gives the oracle back the records that an older pointer names. Returns false if some are gone. */
    boolean reload() {
        try {
            for (Entry entry : store.entries(journal.pointer())) {
                store.batches(entry).forEach(batch -> journal.oracle().log.put(batch.base(), batch));
            }
            return store.bucket.objects.keySet().containsAll(store.named(journal.pointer()));
        } catch (IOException gone) {
            return false;
        }
    }

    /** The store wins: the log is what the adopted manifest lists. */
    void adopted(TierPointer before, TierPointer after) throws IOException {
        Oracle oracle = journal.oracle();
        oracle.pointerFell(before, after);
        oracle.mayLose = true;
        oracle.log.clear();
        oracle.tieredOutcomes.clear();
        store.named(after);
        for (Entry entry : store.entries(after)) {
            List<Batch> batches = store.batches(entry);
            world.check(
                    batches.stream().allMatch(oracle::wasWritten),
                    T2_ENTRIES_ARE_THE_STABLE_LOG,
                    "{} holds {}",
                    entry,
                    batches);
            batches.forEach(batch -> oracle.log.put(batch.base(), batch));
            noteOutcomes(entry, batches, oracle);
        }
        journal.storeIsAhead = false;
        journal.storeIsNewer = false;
    }
}
