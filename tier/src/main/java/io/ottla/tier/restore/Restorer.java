package io.ottla.tier.restore;

import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds what a store holds, with no help from the metadata. */
public final class Restorer {
    private final Indexes indexes;
    private final ObjectStore store;

    /** Looks into this store. */
    public Restorer(ObjectStore store) {
        this.store = store;
        this.indexes = new Indexes(store, new IndexCache(() -> 16 << 20));
    }

    /** The ids of the clusters that have a folder. */
    public List<String> clusters() throws IOException {
        return store.folders("").stream().sorted().toList();
    }

    /** The topics of a cluster that are not deleted, by name. Of two with one name, the one that was written last counts. */
    public List<FoundTopic> topics(Keys cluster, Predicate<String> wanted) throws IOException {
        Map<String, FoundTopic> byName = new TreeMap<>();
        for (String name : store.folders(cluster.clusterId())) {
            Optional<String> folder = Keys.topicId(name).map(cluster::topic);
            if (folder.isPresent() && !Purge.isMarked(store, folder.get())) {
                topic(folder.get(), wanted)
                        .ifPresent(topic -> byName.merge(
                                topic.name(),
                                topic,
                                (one, other) -> one.newest().writtenMs()
                                                >= other.newest().writtenMs()
                                        ? one
                                        : other));
            }
        }
        return List.copyOf(byName.values());
    }

    private Optional<FoundTopic> topic(String folder, Predicate<String> wanted) throws IOException {
        Map<Integer, FoundPartition> found = new HashMap<>();
        for (String name : store.folders(folder)) {
            if (name.matches("0|[1-9]\\d{0,6}")) {
                FoundPartition partition = partition(folder + "/" + name, Integer.parseInt(name));
                if (partition
                        .manifest()
                        .filter(one -> !wanted.test(one.topic().name()))
                        .isPresent()) {
                    return Optional.empty();
                }
                found.put(partition.partition(), partition);
            }
        }
        List<Manifest> manifests =
                found.values().stream().flatMap(one -> one.manifest().stream()).toList();
        int count = manifests.stream()
                .mapToInt(one -> one.topic().partitions())
                .max()
                .orElse(0);
        List<FoundPartition> partitions = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            FoundPartition known = found.get(number);
            partitions.add(known != null ? known : partition(folder + "/" + number, number));
        }
        return manifests.stream()
                .max(Comparator.comparingLong(Manifest::writtenMs))
                .map(newest -> new FoundTopic(folder, newest, partitions));
    }

    /** The best manifest in a partition's folder. */
    public FoundPartition partition(String folder, int number) throws IOException {
        return FoundPartition.in(indexes, folder, number);
    }
}
