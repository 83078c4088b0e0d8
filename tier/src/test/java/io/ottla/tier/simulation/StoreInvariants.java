package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T12_ONLY_THE_CLUSTERS_STORE;
import static io.ottla.tier.simulation.Invariant.T13_A_STORE_AHEAD_IS_LEFT_ALONE;
import static io.ottla.tier.simulation.Invariant.T1_ONLY_THE_LEADER_COMMITS;
import static io.ottla.tier.simulation.Invariant.T3_OBJECTS_NEVER_CHANGE;
import static io.ottla.tier.simulation.Invariant.T4_ONLY_UNNAMED_OBJECTS_GO;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks every write and deletion that reaches a store. */
final class StoreInvariants {
    private final World world;
    private final Store store;
    private final Journal journal;
    private final Map<String, byte[]> everPut = new HashMap<>();

    StoreInvariants(World world, Store store, Journal journal) {
        this.world = world;
        this.store = store;
        this.journal = journal;
    }

    void changing(String key, boolean jobBeganWithoutMount) {
        world.check(isOwned(key), T4_ONLY_UNNAMED_OBJECTS_GO, "{} of another cluster is changed", key);
        world.check(
                !jobBeganWithoutMount || key.contains("/store-"),
                T12_ONLY_THE_CLUSTERS_STORE,
                "{} is changed in another store",
                key);
        world.check(!journal.storeIsAhead || !isOfTopic(key), T13_A_STORE_AHEAD_IS_LEFT_ALONE, "{} is changed", key);
    }

    private boolean isOwned(String key) {
        return key.startsWith(store.keys.clusterId() + "/") || isIn(journal.takenOver, key);
    }

    private boolean isOfTopic(String key) {
        return isIn(journal.tiered().adopted(), key)
                || journal.topic()
                        .filter(topic -> key.startsWith(store.keys.topic(topic.id()) + "/"))
                        .isPresent();
    }

    private static boolean isIn(List<String> folders, String key) {
        return folders.stream().anyMatch(folder -> key.startsWith(folder + "/"));
    }

    /** Versions say nothing in the folders of other clusters. */
    private boolean countsNoMore(String key) {
        TierPointer pointer = journal.pointer();
        return (Stamp.of(key).orElseThrow().version() <= pointer.version() || isIn(journal.takenOver, key))
                && !named(pointer).contains(key);
    }

    void putting(NodeProcess process, String key, byte[] bytes) {
        byte[] before = everPut.put(key, bytes);
        world.check(
                before == null || Arrays.equals(before, bytes),
                T3_OBJECTS_NEVER_CHANGE,
                "{} gets another content",
                key);
        Stamp.of(key)
                .ifPresent(stamp -> world.check(
                        process.unanswered.stream()
                                .noneMatch(open -> key.startsWith(store.folder(open.topicId()))
                                        && open.leaderEpoch() == stamp.leaderEpoch()
                                        && open.round().version() == stamp.version()),
                        T1_ONLY_THE_LEADER_COMMITS,
                        "{} is put before the outcome of the last round is known",
                        key));
    }

    void deleting(String key) {
        if (key.contains("/store-")) {
            world.check(
                    !journal.image().tiers().storeId().map(store.keys::store).equals(Optional.of(key)),
                    T4_ONLY_UNNAMED_OBJECTS_GO,
                    "the store's id is deleted");
        } else if (isOfTopic(key)) {
            world.check(
                    countsNoMore(key), T4_ONLY_UNNAMED_OBJECTS_GO, "{} is deleted under {}", key, journal.pointer());
        }
    }

    private Set<String> named(TierPointer pointer) {
        try {
            return store.named(pointer);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The objects of manifests that have records which the committed one lacks. A copy of the cluster could have committed them. */
    private Set<String> ofRivals() {
        TierPointer pointer = journal.pointer();
        Set<String> own = named(pointer);
        Set<String> kept = new HashSet<>();
        for (String key : store.bucket.keys(Keys.manifests(store.folder(journal.topicId())))) {
            try {
                Catalog other = Indexes.uncached(store.bucket).catalog(key);
                List<String> records = new ArrayList<>();
                other.visit(span -> span.nextOffset() > pointer.start(), entry -> records.addAll(entry.keys()));
                if (!own.containsAll(records)) {
                    kept.add(key);
                    kept.addAll(records);
                    other.manifest().pages().forEach(page -> kept.add(page.key()));
                }
            } catch (IOException unreadable) {
                world.trace("UNREADABLE", key);
            }
        }
        return kept;
    }

    /** The objects that a sweep should have removed. */
    List<String> garbage() {
        Set<String> ofRivals = ofRivals();
        return store.bucket.keys("").stream()
                .filter(key -> !ofRivals.contains(key))
                .filter(key -> isOwned(key) && Stamp.of(key).isPresent() && (!isOfTopic(key) || countsNoMore(key)))
                .toList();
    }

    /** A sweep that takes every unnamed object for garbage, also those of a round under way. */
    void sweepWithoutVersions() {
        Set<String> named = named(journal.pointer());
        store.bucket.keys("").stream()
                .filter(key -> isOfTopic(key) && !named.contains(key))
                .forEach(key -> {
                    deleting(key);
                    store.bucket.delete(key);
                });
    }
}
