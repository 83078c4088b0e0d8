package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the store has of one partition.
 *
 * @param pointer commits the best manifest; {@link TierPointer#NONE} without one
 * @param highestEpoch the greatest leader epoch in any of its keys and in that manifest
 * @param notes what was passed over or is damaged, for the operator
 */
public record FoundPartition(
        int partition, TierPointer pointer, Optional<Manifest> manifest, int highestEpoch, List<String> notes) {
    /** The greatest manifest by version, leader epoch and end whose objects all exist (safety rule T14); else the greatest readable one. */
    static FoundPartition in(Indexes indexes, String folder, int partition) throws IOException {
        Inventory inventory = new Inventory(indexes.store());
        NavigableMap<Stamp, List<String>> ranks = new TreeMap<>(Comparator.comparingLong(Stamp::version)
                .thenComparingInt(Stamp::leaderEpoch)
                .reversed());
        int highestEpoch = 0;
        for (String key : inventory.of(folder).keySet()) {
            highestEpoch =
                    Math.max(highestEpoch, Stamp.of(key).map(Stamp::leaderEpoch).orElse(0));
            Keys.manifestStamp(key)
                    .ifPresent(stamp -> ranks.computeIfAbsent(stamp, unused -> new ArrayList<>())
                            .add(key));
        }
        List<String> notes = new ArrayList<>();
        Optional<Choice> damaged = Optional.empty();
        for (List<String> equals : ranks.values()) {
            for (Choice choice : read(indexes, inventory, equals, notes)) {
                if (choice.faults().isEmpty()) {
                    return choice.found(partition, highestEpoch, notes);
                }
                notes.add("manifest " + choice.pointer().version() + " is not whole: "
                        + choice.faults().get(0));
                damaged = damaged.or(() -> Optional.of(choice));
            }
        }
        if (damaged.isPresent()) {
            notes.add("no manifest is whole, so reading the damaged offsets will fail");
            return damaged.get().found(partition, highestEpoch, notes);
        }
        notes.add("the store has no usable manifest");
        return new FoundPartition(partition, TierPointer.NONE, Optional.empty(), highestEpoch, notes);
    }

    /** Without the manifest's lists, of which those of thousands of partitions would fill the heap. */
    public FoundPartition outline() {
        Optional<Manifest> head = manifest.map(one -> new Manifest(
                one.topic(), one.writtenMs(), one.start(), one.end(), List.of(), List.of(), List.of(), one.adopted()));
        return new FoundPartition(partition, pointer, head, highestEpoch, notes);
    }

    private record Choice(Manifest manifest, TierPointer pointer, List<String> faults) {
        FoundPartition found(int partition, int highestEpoch, List<String> notes) {
            return new FoundPartition(
                    partition, pointer, Optional.of(manifest), Math.max(highestEpoch, manifest.lastEpoch()), notes);
        }
    }

    /** The readable ones of manifests that have the same version and epoch, the greatest end first. */
    private static List<Choice> read(Indexes indexes, Inventory inventory, List<String> keys, List<String> notes)
            throws IOException {
        List<Choice> choices = new ArrayList<>();
        for (String key : keys.stream().sorted().toList()) {
            try {
                Catalog catalog = indexes.catalog(key);
                choices.add(new Choice(catalog.manifest(), catalog.pointer(), inventory.faults(catalog)));
            } catch (StoreException failure) {
                Inventory.rethrowUnlessOfObject(failure);
                notes.add("a manifest cannot be read: " + failure.getMessage());
            }
        }
        choices.sort(Comparator.<Choice>comparingLong(one -> one.pointer().end())
                .thenComparingLong(one -> one.manifest().writtenMs())
                .reversed());
        return choices;
    }
}
