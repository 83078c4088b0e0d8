package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Plans a partition's manifest anew from its objects (safety rule T17). It changes nothing; {@link RepairedManifest} does. For one partition. */
public final class PartitionRepair {
    private final Indexes indexes;
    private final Remains remains;
    private final String folder;

    /** With {@code readsRecords}, it also finds damaged bytes. */
    public PartitionRepair(ObjectStore store, String folder, boolean readsRecords, long nowMs) {
        this.indexes = new Indexes(store, new IndexCache(() -> 16 << 20));
        this.remains = new Remains(indexes, readsRecords, nowMs);
        this.folder = folder;
    }

    /**
     * For a partition of this cluster, whose pointer tells what was committed.
     *
     * @param others the partition's folders in the clusters that it was restored from
     */
    public RepairPlan ofCommitted(TierPointer pointer, int leaderEpoch, Collection<String> others) throws IOException {
        if (pointer.manifest().isEmpty()) {
            return new RepairPlan.Whole();
        }
        ManifestName name = pointer.manifest().get();
        Optional<Manifest> manifest = remains.manifest(name.key(), OptionalInt.of(name.checksum()));
        List<Upload> listed = manifest.isPresent() ? remains.listedBy(manifest.get()) : List.of();
        Chain chain = Chain.of(listed, name.start(), pointer.end());
        if (manifest.isPresent() && chain.gaps().isEmpty()) {
            return new RepairPlan.Whole();
        }
        if (isAhead(pointer)) {
            return new RepairPlan.Refused("the store is ahead of the metadata; run 'ottla tier restore --in-place'");
        }
        if (manifest.isEmpty() || listed.size() < pointer.totals().entries()) {
            Set<String> folders = new LinkedHashSet<>(List.of(folder, Keys.partitionOf(name.key())));
            folders.addAll(others);
            List<Upload> found = uploads(folders, listed);
            found.removeIf(upload -> upload.stamp().version() > pointer.version());
            found.removeIf(upload -> isOtherAttempt(upload.entry(), pointer.totals()));
            chain = Chain.of(found, name.start(), pointer.end());
        }
        if (chain.bytes() == pointer.totals().bytes()) {
            chain = chain.closed();
        } else if (chain.gaps().isEmpty()) {
            return new RepairPlan.Refused("the objects have " + chain.bytes() + " bytes, and "
                    + pointer.totals().bytes() + " were committed. Some are of a round that was not finished, or of a"
                    + " copy of the cluster; move those out of " + folder);
        }
        chain = chain.from(pointer.start());
        List<EpochStart> epochs = manifest.isPresent() ? manifest.get().epochs() : epochs(chain, pointer.lastEpoch());
        return new RepairPlan.Rebuild(
                folder, new Stamp(pointer.version() + 1, leaderEpoch, 0), chain, epochs, List.of());
    }

    /** A round that is tried again keeps its version, and begins later if the log's start has moved. The pointer tells which one counts. */
    private static boolean isOtherAttempt(Entry entry, TierTotals committed) {
        return entry.firstOffset() < committed.oldestEnd()
                && (entry.nextOffset() != committed.oldestEnd() || entry.bytes() != committed.oldestBytes());
    }

    /** A manifest of the next version that ends no later is an earlier repair's. */
    private boolean isAhead(TierPointer pointer) throws IOException {
        Survey survey = remains.survey(folder);
        for (List<String> equals : survey.manifests()) {
            for (String key : equals) {
                if (Stamp.of(key).orElseThrow().version() > pointer.version()
                        && remains.manifest(key, OptionalInt.empty())
                                .filter(next -> next.end() > pointer.end())
                                .isPresent()) {
                    return true;
                }
            }
        }
        return survey.highestVersion() > pointer.version() + 1;
    }

    /**
     * For a partition of a lost cluster. A round was committed if a later one has begun, or if its manifest is there, however damaged.
     *
     * @param takesLastRound whether the operator vouches for the last round
     * @param others the partition's folders in the clusters that it has taken over
     * @param savedStart its log start in the saved state, or {@link Long#MAX_VALUE}. Offsets from there on are not given up unseen
     */
    public RepairPlan ofLost(boolean takesLastRound, Collection<String> others, long savedStart) throws IOException {
        Survey survey = remains.survey(folder);
        Optional<Stamp> newest = survey.manifests().stream().findFirst().flatMap(equals -> Stamp.of(equals.get(0)));
        long version =
                Math.max(newest.map(Stamp::version).orElse(0L), survey.highestVersion() - (takesLastRound ? 0 : 1));
        Optional<Manifest> manifest = Optional.empty();
        long manifestVersion = 0;
        for (String key : survey.manifests().stream().flatMap(List::stream).toList()) {
            if (manifest.isEmpty()) {
                manifest = remains.manifest(key, OptionalInt.empty());
                manifestVersion = Stamp.of(key).orElseThrow().version();
            }
        }
        List<Upload> listed = manifest.isPresent() ? remains.listedBy(manifest.get()) : List.of();
        long listedEnd = manifest.map(Manifest::end).orElse(0L);
        if (survey.highestVersion() == 0
                || (manifest.isPresent()
                        && manifestVersion == version
                        && Chain.of(listed, manifest.get().start(), listedEnd)
                                .gaps()
                                .isEmpty())) {
            return new RepairPlan.Whole();
        }
        Set<String> folders = new LinkedHashSet<>(List.of(folder));
        folders.addAll(others);
        List<Upload> found = uploads(folders, listed);
        List<Upload> last =
                found.stream().filter(one -> one.stamp().version() > version).toList();
        found.removeAll(last);
        if (found.isEmpty()) {
            return new RepairPlan.Refused("it has only one round, and nothing shows that its leader finished that;"
                    + " --last-round takes it all the same");
        }
        long start = manifest.map(Manifest::start).orElse(Math.min(savedStart, firstOffset(found)));
        long end = last.isEmpty() ? Math.max(listedEnd, nextOffset(found)) : firstOffset(last);
        Chain chain = Chain.of(found, start, end);
        int epoch = found.stream()
                .mapToInt(one -> one.stamp().leaderEpoch())
                .reduce(newest.map(Stamp::leaderEpoch).orElse(0), Math::max);
        return new RepairPlan.Rebuild(
                folder,
                new Stamp(version, epoch, 0),
                chain,
                epochs(chain, -1),
                last.isEmpty() ? List.of() : List.of(new Chain.Gap(end, nextOffset(last))));
    }

    private static long firstOffset(List<Upload> uploads) {
        return uploads.stream()
                .mapToLong(one -> one.entry().firstOffset())
                .min()
                .orElseThrow();
    }

    private static long nextOffset(List<Upload> uploads) {
        return uploads.stream().mapToLong(one -> one.entry().nextOffset()).max().orElseThrow();
    }

    /** What a manifest lists, and the uploads in these folders for the offsets of which it says nothing. */
    private List<Upload> uploads(Set<String> folders, List<Upload> listed) throws IOException {
        List<Upload> all = new ArrayList<>();
        for (String one : folders) {
            long newest = one.equals(folder)
                    ? Long.MAX_VALUE
                    : indexes.takeOver(one.substring(0, one.lastIndexOf('/')))
                            .map(taken -> taken.version(one))
                            .orElse(Long.MAX_VALUE);
            remains.uploadsIn(one).stream()
                    .filter(upload -> upload.stamp().version() <= newest)
                    .forEach(all::add);
        }
        NavigableMap<Long, Long> known = new TreeMap<>();
        listed.forEach(one -> known.put(one.entry().firstOffset(), one.entry().nextOffset()));
        List<Upload> found = new ArrayList<>(listed);
        for (Upload upload : Upload.withoutReplaced(all)) {
            var before = known.lowerEntry(upload.entry().nextOffset());
            if (before == null || before.getValue() <= upload.entry().firstOffset()) {
                found.add(upload);
            }
        }
        return found;
    }

    /** A replica continues the store only if the last epoch is the committed one, also where its records are given up. */
    private List<EpochStart> epochs(Chain chain, int lastEpoch) throws IOException {
        List<EpochStart> epochs = new ArrayList<>(EpochSearch.of(indexes, chain.entries()));
        if (lastEpoch > (epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch())) {
            epochs.add(new EpochStart(lastEpoch, chain.end() - 1));
        }
        return epochs;
    }
}
