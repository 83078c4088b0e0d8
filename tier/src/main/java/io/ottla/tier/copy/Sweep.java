package io.ottla.tier.copy;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the objects of one partition that its committed manifest does not name, and deletes them (safety rule T4). */
public final class Sweep {
    private static final int MAX_KEYS = 50_000;

    private final Indexes indexes;
    private final ObjectStore store;
    private final String folder;
    private final Supplier<TierPointer> committed;

    /**
     * What a sweep has done.
     *
     * @param objection why it has deleted nothing (safety rule T13)
     * @param complete false if it has left objects to the next sweep
     */
    public record Result(Optional<String> objection, long bytes, boolean complete) {}

    /** A sweep of this partition folder. Rounds may go on meanwhile, so it asks for the pointer at each step. */
    public Sweep(Indexes indexes, String folder, Supplier<TierPointer> committed) {
        this.indexes = indexes;
        this.store = indexes.store();
        this.folder = folder;
        this.committed = committed;
    }

    /** Lists the manifests. A listing may lag, so the committed one is also asked for. */
    public StoreHistory history() throws IOException {
        NavigableSet<Stamp> stamps = new TreeSet<>(Stamp.RANK.thenComparingLong(Stamp::random));
        store.list(Keys.manifests(folder), object -> {
            Keys.manifestStamp(object.key()).ifPresent(stamps::add);
            if (stamps.size() > MAX_KEYS) {
                stamps.pollFirst();
            }
        });
        long newestVersion = stamps.isEmpty() ? 0 : stamps.last().version();
        Optional<String> newest =
                stamps.descendingSet().stream().findFirst().map(stamp -> Keys.manifest(folder, stamp));
        TierPointer pointer = committed.get();
        try {
            if (pointer.manifest().isPresent()) {
                store.get(pointer.manifest().get().key(), 0, 1, OutputStream.nullOutputStream());
            }
            return new StoreHistory(newestVersion, newest, false);
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            return new StoreHistory(newestVersion, newest, committed.get().version() == pointer.version());
        }
    }

    /**
     * Deletes what counts no more.
     *
     * @param adopted the partition's folders in other clusters that it has taken over
     * @param localStart as for {@link StoreHistory#objection}
     */
    public Result run(List<String> adopted, long localStart, Progress progress) throws IOException {
        Optional<String> objection = history().objection(committed.get(), localStart);
        if (objection.isPresent()) {
            return new Result(objection, 0, true);
        }
        List<StoredObject> unnamed = unnamed(adopted);
        for (StoredObject object : unnamed) {
            progress.step();
            store.delete(object.key());
        }
        return new Result(
                Optional.empty(),
                unnamed.stream().mapToLong(StoredObject::bytes).sum(),
                unnamed.size() < MAX_KEYS);
    }

    /** The objects to delete, manifests first, so that a restore finds none whose entries are gone. */
    public List<StoredObject> unnamed(List<String> adopted) throws IOException {
        TierPointer pointer = committed.get();
        long[] named = namedStamps(pointer);
        List<StoredObject> unnamed = new ArrayList<>();
        // The pointer of a deleted topic has version 0, and says nothing of the adopted folders.
        List<String> others = pointer.version() > 0 ? adopted : List.of();
        for (String listed : Stream.concat(Stream.of(folder), others.stream()).toList()) {
            long newest = listed.equals(folder) ? pointer.version() : takenOver(listed);
            store.list(
                    listed,
                    object -> Stamp.of(object.key())
                            .filter(stamp -> stamp.version() <= newest && unnamed.size() < MAX_KEYS)
                            .filter(stamp ->
                                    object.key().endsWith(".tmp") || Arrays.binarySearch(named, stamp.random()) < 0)
                            .ifPresent(stamp -> unnamed.add(object)));
        }
        unnamed.sort(
                Comparator.comparing(object -> Keys.manifestStamp(object.key()).isEmpty()));
        return unnamed;
    }

    private long takenOver(String adopted) throws IOException {
        return indexes.takeOver(adopted.substring(0, adopted.lastIndexOf('/')))
                .map(taken -> taken.version(adopted))
                .orElse(Long.MAX_VALUE);
    }

    /** The random parts of the stamps that count, sorted. Two equal ones could only make an object stay. */
    private long[] namedStamps(TierPointer pointer) throws IOException {
        LongStream.Builder named = LongStream.builder();
        Consumer<String> name = key -> Stamp.of(key).ifPresent(stamp -> named.add(stamp.random()));
        if (pointer.manifest().isPresent()) {
            Catalog catalog = indexes.catalog(pointer.manifest().get());
            name.accept(pointer.manifest().get().key());
            catalog.manifest().pages().forEach(page -> name.accept(page.key()));
            catalog.visit(span -> true, entry -> {
                name.accept(entry.stem());
                return true;
            });
        }
        return named.build().sorted().toArray();
    }
}
