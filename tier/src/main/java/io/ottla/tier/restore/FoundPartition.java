package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Inventory;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the store has of one partition.
 *
 * @param pointer commits the best manifest; {@link TierPointer#NONE} without one
 * @param highestEpoch the greatest leader epoch in any of its keys and in that manifest
 * @param needs the topic folders that have the objects of that manifest
 * @param notes what was passed over or is damaged, for the operator
 * @param state whether it can be restored; the notes say why not
 */
public record FoundPartition(
        int partition,
        TierPointer pointer,
        Optional<Manifest> manifest,
        int highestEpoch,
        Set<String> needs,
        List<String> notes,
        FoundPartition.State state) {
    /** What a restore would make of the partition. */
    public enum State {
        /** It would have all that the store has committed. */
        WHOLE,
        /** It would have all offsets, and reading some of them would fail. */
        DAMAGED,
        /** It would lack records that the store has, and assign their offsets again. It must not be restored (safety rule T14). */
        INCOMPLETE
    }

    /** The greatest manifest by version, leader epoch and end whose objects all exist; else the greatest readable one. */
    static FoundPartition in(Indexes indexes, String folder, int partition) throws IOException {
        Inventory inventory = new Inventory(indexes.store());
        Survey survey = Survey.of(folder, inventory.of(folder).keySet());
        List<String> notes = new ArrayList<>();
        Optional<Choice> damaged = Optional.empty();
        for (List<String> equals : survey.manifests()) {
            for (Choice choice : read(indexes, inventory, equals, notes)) {
                if (choice.faults().isEmpty()) {
                    return choice.found(partition, survey, notes);
                }
                notes.add("manifest " + choice.pointer().version() + " is not whole: "
                        + choice.faults().get(0));
                damaged = damaged.or(() -> Optional.of(choice));
            }
        }
        if (damaged.isPresent()) {
            return damaged.get().found(partition, survey, notes);
        }
        boolean nothing = survey.highestVersion() == 0;
        if (!nothing) {
            notes.add(survey.withoutManifest());
        }
        return new FoundPartition(
                partition,
                TierPointer.NONE,
                Optional.empty(),
                survey.highestEpoch(),
                Set.of(),
                notes,
                nothing ? State.WHOLE : State.INCOMPLETE);
    }

    /** A copy without the manifest's lists. The lists of thousands of partitions would fill the heap. */
    public FoundPartition outline() {
        Optional<Manifest> head = manifest.map(one -> new Manifest(
                one.topic(),
                one.writtenMs(),
                one.start(),
                one.end(),
                List.of(),
                List.of(),
                List.of(),
                one.adopted(),
                one.origin(),
                Optional.of(one.wholeUntilMs())));
        return new FoundPartition(partition, pointer, head, highestEpoch, needs, notes, state);
    }

    FoundPartition below(long offset) {
        long end = Math.min(pointer.end(), Math.max(pointer.start(), offset));
        TierPointer cut = new TierPointer(
                pointer.version(),
                pointer.history(),
                pointer.manifest(),
                pointer.start(),
                end,
                pointer.lastEpoch(),
                pointer.totals(),
                pointer.cut(),
                end);
        return new FoundPartition(partition, cut, manifest, highestEpoch, needs, notes, state);
    }

    private record Choice(Manifest manifest, TierPointer pointer, List<String> faults, Set<String> needs) {
        FoundPartition found(int partition, Survey survey, List<String> notes) {
            State state = faults.isEmpty() ? State.WHOLE : State.DAMAGED;
            Optional<String> newer =
                    survey.newerThan(pointer.manifest().orElseThrow().key());
            if (newer.isPresent()) {
                notes.add(newer.get());
                state = State.INCOMPLETE;
            } else if (survey.highestVersion() > pointer.version()) {
                notes.add(survey.unfinishedRound(pointer.next()));
            }
            return new FoundPartition(
                    partition,
                    pointer,
                    Optional.of(manifest),
                    Math.max(survey.highestEpoch(), manifest.lastEpoch()),
                    needs,
                    notes,
                    state);
        }
    }

    /** The readable ones of manifests that have the same version and epoch, the greatest end first. */
    private static List<Choice> read(Indexes indexes, Inventory inventory, List<String> keys, List<String> notes)
            throws IOException {
        List<Choice> choices = new ArrayList<>();
        for (String key : keys.stream().sorted().toList()) {
            try {
                Catalog catalog = indexes.catalog(key);
                choices.add(new Choice(
                        catalog.manifest(), catalog.pointer(), inventory.faults(catalog), inventory.topicFolders()));
            } catch (StoreException failure) {
                failure.rethrowUnlessOfObject();
                notes.add("a manifest cannot be read: " + failure.getMessage());
            }
        }
        choices.sort(Comparator.<Choice>comparingLong(one -> one.pointer().end())
                .thenComparingLong(one -> one.manifest().writtenMs())
                .reversed());
        return choices;
    }
}
