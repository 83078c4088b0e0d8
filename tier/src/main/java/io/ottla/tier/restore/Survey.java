package io.ottla.tier.restore;

import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the keys in a partition's folder tell of its history.
 *
 * @param manifests those of one version and leader epoch together, the greatest first
 * @param highestVersion in any key; 0 without objects
 */
record Survey(String folder, List<List<String>> manifests, long highestVersion, int highestEpoch) {

    private static final String REMEDY =
            ". Complete the copy of the store, and run the command again. If that is impossible, run 'ottla tier repair --from CLUSTER_ID'";

    static Survey of(String folder, Collection<String> keys) {
        NavigableMap<Stamp, List<String>> ranks = new TreeMap<>(Stamp.RANK.reversed());
        long version = 0;
        int epoch = 0;
        for (String key : keys) {
            Optional<Stamp> stamp = Stamp.of(key);
            version = Math.max(version, stamp.map(Stamp::version).orElse(0L));
            epoch = Math.max(epoch, stamp.map(Stamp::leaderEpoch).orElse(0));
            Keys.manifestStamp(key)
                    .ifPresent(rank ->
                            ranks.computeIfAbsent(rank, _ -> new ArrayList<>()).add(key));
        }
        return new Survey(folder, List.copyOf(ranks.values()), version, epoch);
    }

    String withoutManifest() {
        return "the store has records of it, and no usable manifest" + REMEDY;
    }

    /** Why a later manifest than this one may have been committed. A round begins only after the commit of the one before. */
    Optional<String> newerThan(String manifest) {
        long version = Stamp.of(manifest).orElseThrow().version();
        if (!manifests.get(0).contains(manifest)) {
            return Optional.of("the newest manifest, " + manifests.get(0).get(0) + ", is not whole" + REMEDY);
        }
        return highestVersion > version + 1
                ? Optional.of("manifest " + (highestVersion - 1) + " or a later one is missing" + REMEDY)
                : Optional.empty();
    }

    String unfinishedRound(long end) {
        return "it ends at offset " + end + ". The objects of version " + highestVersion + " in " + folder
                + " have no manifest: the leader had not finished them, or the copy of the store is unfinished."
                + " They are neither restored nor deleted";
    }
}
