package io.ottla.tier.copy;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Inventory;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.store.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the objects of one partition that its committed manifest does not name, and deletes them (safety rule T4). */
public final class Sweep {
    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int MAX_KEYS = 50_000;

    private final Indexes indexes;
    private final ObjectStore store;
    private final String folder;
    private final Supplier<TierPointer> committed;
    private final Supplier<StoreHistory.Leader> leader;

    /**
     * What a sweep has done.
     *
     * @param objection why it has deleted nothing (safety rule T13)
     * @param complete false if it has left objects to the next sweep
     * @param hole the first that it has found
     */
    public record Result(Optional<String> objection, long bytes, boolean complete, Optional<Hole> hole) {}

    /** Records below {@code nextOffset} that the manifest lists and the store has lost. */
    public record Hole(String text, long nextOffset) {}

    /** A sweep of this partition folder. Rounds may go on meanwhile, so it asks for the pointer at each step. */
    public Sweep(
            Indexes indexes, String folder, Supplier<TierPointer> committed, Supplier<StoreHistory.Leader> leader) {
        this.leader = leader;
        this.indexes = indexes;
        this.store = indexes.store();
        this.folder = folder;
        this.committed = committed;
    }

    /** Lists the manifests. A listing may lag, so the committed one is also asked for. */
    public StoreHistory history() throws IOException {
        NavigableSet<Stamp> stamps =
                new TreeSet<>(Stamp.RANK.thenComparingLong(Stamp::random).reversed());
        store.list(Keys.manifests(folder), object -> {
            Keys.manifestStamp(object.key()).ifPresent(stamps::add);
            if (stamps.size() > MAX_KEYS) {
                stamps.pollLast();
            }
        });
        TierPointer pointer = committed.get();
        Optional<String> key = pointer.manifest().map(ManifestName::key);
        return new StoreHistory(
                stamps.stream().map(this::listed).toList(),
                key.filter(one -> Keys.partitionOf(one).equals(folder))
                        .flatMap(Stamp::of)
                        .map(this::listed),
                key.isPresent() && isMissing(key.get()) && committed.get().version() == pointer.version(),
                leader.get(),
                diverged(pointer, stamps),
                indexes.otherOwner(Keys.topicOf(folder)));
    }

    /** Every start skips leader epochs, so the manifest of a copy that has started earlier looks like a former leader's. */
    private Set<String> diverged(TierPointer pointer, Set<Stamp> stamps) throws IOException {
        Set<String> diverged = new HashSet<>();
        if (pointer.manifest().isEmpty()
                || pointer.history() != 0
                || pointer.cut().isPresent()) {
            return diverged;
        }
        for (Stamp stamp : stamps) {
            String key = Keys.manifest(folder, stamp);
            try {
                if (stamp.version() <= pointer.version()
                        && !pointer.manifest().get().key().equals(key)
                        && stamp.leaderEpoch() < pointer.lastEpoch()
                        && indexes.catalog(pointer.manifest().get())
                                .manifest()
                                .divergesFrom(
                                        Indexes.uncached(store).catalog(key).manifest())) {
                    diverged.add(key);
                }
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
            }
        }
        return diverged;
    }

    private StoreHistory.Listed listed(Stamp stamp) {
        return new StoreHistory.Listed(
                Keys.manifest(folder, stamp), stamp.version(), stamp.leaderEpoch(), Stamp.writer(stamp.random()));
    }

    private boolean isMissing(String key) throws IOException {
        try {
            store.get(key, 0, 1, OutputStream.nullOutputStream());
            return false;
        } catch (StoreException failure) {
            if (failure.kind() != StoreException.Kind.MISSING) {
                throw failure;
            }
            return true;
        }
    }

    /**
     * Deletes what counts no more.
     *
     * @param adopted the partition's folders in other clusters that it has taken over
     * @param localStart as for {@link StoreHistory#objection}
     */
    public Result run(List<String> adopted, long localStart, ProgressListener progress) throws IOException {
        StoreHistory history = history();
        TierPointer pointer = committed.get();
        Optional<String> objection = history.objection(pointer, localStart);
        if (objection.isPresent()) {
            return new Result(objection, 0, true, Optional.empty());
        }
        Named named = Named.by(indexes, pointer, history);
        named.rivals()
                .forEach(key -> LOG.warn(
                        "{}: keeping this manifest and its records until the log start has passed them."
                                + " A former leader did not commit it, or a copy of this cluster uses the same store and must be stopped",
                        key));
        List<StoredObject> unnamed = unnamed(pointer, named, owns(adopted) ? adopted : List.of());
        // Manifests go first, so that a restore finds none whose entries are gone.
        for (boolean manifests : List.of(true, false)) {
            progress.step();
            store.deleteAll(unnamed.stream()
                    .map(StoredObject::key)
                    .filter(key -> Keys.manifestStamp(key).isPresent() == manifests)
                    .toList());
        }
        return new Result(
                Optional.empty(),
                unnamed.stream().mapToLong(StoredObject::bytes).sum(),
                unnamed.size() < MAX_KEYS,
                firstHole(pointer));
    }

    /** Whether these folders of the partition, which it has taken over, are still this cluster's. Warns if not. */
    public boolean owns(List<String> adopted) throws IOException {
        Optional<String> otherOwner = indexes.otherOwner(
                Keys.clusterOf(folder), adopted.stream().map(Keys::topicOf).toList());
        otherOwner.ifPresent(why -> LOG.warn("{}: {}", folder, why));
        return otherOwner.isEmpty();
    }

    /** Nobody may read a lost object for months, and by then no versioned bucket has it. */
    private Optional<Hole> firstHole(TierPointer pointer) throws IOException {
        List<Hole> holes = new ArrayList<>();
        if (pointer.manifest().isPresent()) {
            Inventory inventory = new Inventory(store);
            indexes.catalog(pointer.manifest().get()).visit(span -> span.nextOffset() > pointer.start(), entry -> {
                inventory.fault(entry).ifPresent(text -> holes.add(new Hole(text, entry.nextOffset())));
                return holes.isEmpty();
            });
        }
        return holes.stream().findFirst();
    }

    /** The objects that count no more. */
    public List<StoredObject> unnamed() throws IOException {
        TierPointer pointer = committed.get();
        return unnamed(pointer, Named.by(indexes, pointer, history()), List.of());
    }

    private List<StoredObject> unnamed(TierPointer pointer, Named named, List<String> adopted) throws IOException {
        List<StoredObject> unnamed = new ArrayList<>();
        // The pointer of a deleted topic has version 0, and says nothing of the adopted folders.
        List<String> others = pointer.version() > 0 ? adopted : List.of();
        for (String listed : Stream.concat(Stream.of(folder), others.stream()).toList()) {
            long newest = listed.equals(folder) ? pointer.version() : takenOver(listed);
            store.list(
                    listed,
                    object -> Stamp.of(object.key())
                            .filter(stamp -> stamp.version() <= newest && unnamed.size() < MAX_KEYS)
                            .filter(stamp -> object.key().endsWith(".tmp") || !named.has(stamp))
                            .ifPresent(stamp -> unnamed.add(object)));
        }
        return unnamed;
    }

    private long takenOver(String adopted) throws IOException {
        return indexes.takeOver(Keys.topicOf(adopted))
                .map(taken -> taken.version(adopted))
                .orElse(Long.MAX_VALUE);
    }
}
