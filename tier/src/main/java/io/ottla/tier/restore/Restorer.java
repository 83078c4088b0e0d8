package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.tier.copy.Purge;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Retirement;
import io.ottla.tier.format.TakeOver;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.SideBySide;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** Finds what a store holds, with no help from the metadata. */
public final class Restorer {
    private final Indexes indexes;
    private final ObjectStore store;
    private final SideBySide looks;

    private final UnaryOperator<FoundPartition> keep;
    private final BiConsumer<String, String> passedOver;
    private final BiConsumer<String, String> unreadable;

    /** Looks into this store. */
    public Restorer(ObjectStore store) {
        this(store, SideBySide.ONE_BY_ONE, found -> found, (folder, why) -> {}, (folder, why) -> {});
    }

    /**
     * Looks into this store, and tells of its way.
     *
     * @param keep sees each partition of a topic on any thread, and returns what stays in memory of it
     * @param passedOver gets each topic folder that is left out although it is not deleted, with the reason
     * @param unreadable gets each topic folder that has objects and no usable manifest, with the reason
     */
    public Restorer(
            ObjectStore store,
            SideBySide looks,
            UnaryOperator<FoundPartition> keep,
            BiConsumer<String, String> passedOver,
            BiConsumer<String, String> unreadable) {
        this.looks = looks;
        this.unreadable = unreadable;
        this.keep = keep;
        this.passedOver = passedOver;
        this.store = store;
        this.indexes = new Indexes(store, new IndexCache(() -> 16 << 20));
    }

    /** The ids of the clusters that have a folder. */
    public List<String> clusters() throws IOException {
        return store.folders("").stream().sorted().toList();
    }

    /** The topics of a cluster that are not deleted, by name. Of two with one name, the one that was written last counts. */
    public List<FoundTopic> topics(Keys cluster, Predicate<String> wanted) throws IOException {
        return topics(folders(cluster), wanted);
    }

    /** The folders of a cluster's topics, also of deleted ones. */
    public List<String> folders(Keys cluster) throws IOException {
        return store.folders(cluster.clusterId()).stream()
                .flatMap(name -> Keys.topicId(name).stream())
                .map(cluster::topic)
                .sorted()
                .toList();
    }

    /** The folders of this cluster that belong to no topic that it has or has deleted. Nothing deletes them. */
    public List<String> unknownFolders(Keys own, Supplier<TiersImage> image) throws IOException {
        List<String> listed = folders(own);
        TiersImage tiers = image.get();
        Set<String> known = new HashSet<>();
        tiers.topics().forEach((id, topic) -> {
            known.add(own.topic(id));
            known.addAll(topic.adopted());
        });
        tiers.tombstones().forEach((id, tombstone) -> {
            known.add(own.topic(id));
            known.addAll(tombstone.adopted());
        });
        return undeleted(
                listed.stream().filter(folder -> !known.contains(folder)).toList());
    }

    /** Those of these topic folders that lack the marker of a deletion. */
    public List<String> undeleted(List<String> folders) throws IOException {
        return looks
                .all(folders, folder -> Purge.isMarked(store, folder) ? List.<String>of() : List.of(folder))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Like {@link #topics(Keys, Predicate)}, but reads these folders. */
    public List<FoundTopic> topics(List<String> folders, Predicate<String> wanted) throws IOException {
        return bestOf(all(folders, wanted).stream()
                .filter(one -> one.retired().isEmpty())
                .toList());
    }

    /** One for each name. Of the copies of one topic, that which continues the others counts, or else that which is whole for the longest. */
    public List<FoundTopic> bestOf(List<FoundTopic> found) {
        Map<Uuid, FoundTopic> byId = new LinkedHashMap<>();
        found.forEach(topic -> byId.merge(topic.topicId(), topic, (one, other) -> {
            boolean first =
                    one.continues(other) || (!other.continues(one) && one.wholeUntilMs() >= other.wholeUntilMs());
            passedOver.accept((first ? other : one).folder(), "the store has a better copy of " + one.name());
            return first ? one : other;
        }));
        Map<String, FoundTopic> byName = new TreeMap<>();
        byId.values().forEach(topic -> byName.merge(topic.name(), topic, this::newer));
        return List.copyOf(byName.values());
    }

    /** The topics in these folders, also those that are only kept. */
    public List<FoundTopic> all(List<String> folders, Predicate<String> wanted) throws IOException {
        List<Begun> begun = looks.all(undeleted(folders), folder -> begin(folder, wanted)).stream()
                .flatMap(Optional::stream)
                .toList();
        List<Map.Entry<Begun, Integer>> rest = begun.stream()
                .flatMap(topic -> topic.unseen().stream().map(number -> Map.entry(topic, number)))
                .toList();
        List<FoundPartition> seen = looks.all(rest, one -> kept(one.getKey().folder(), one.getValue()));
        for (int index = 0; index < rest.size(); index++) {
            rest.get(index).getKey().found().put(rest.get(index).getValue(), seen.get(index));
        }
        List<FoundTopic> topics = new ArrayList<>();
        for (Begun one : begun) {
            topic(one).ifPresent(topics::add);
        }
        return topics;
    }

    /** A topic folder of which enough partitions were seen to know its name. */
    private record Begun(
            String folder,
            Map<Integer, FoundPartition> found,
            List<Integer> unseen,
            Optional<TakeOver> mark,
            Optional<Retirement> retired) {}

    /** Empty if the folder's topic is not wanted. */
    private Optional<Begun> begin(String folder, Predicate<String> wanted) throws IOException {
        Deque<Integer> numbers = store.folders(folder).stream()
                .filter(name -> name.matches("0|[1-9]\\d{0,6}"))
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<Integer, FoundPartition> found = new HashMap<>();
        Optional<Manifest> named = Optional.empty();
        while (named.isEmpty() && !numbers.isEmpty()) {
            FoundPartition partition = kept(folder, numbers.remove());
            found.put(partition.partition(), partition);
            named = partition.manifest();
        }
        return named.filter(one -> !wanted.test(one.topic().name())).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Begun(folder, found, List.copyOf(numbers), mark(folder), Retirement.of(store, folder)));
    }

    /** Who has taken a topic's folder over, and what. A damaged mark says neither, and stops no restore. */
    public Optional<TakeOver> mark(String folder) throws IOException {
        try {
            return indexes.takeOver(folder);
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return Optional.of(new TakeOver(List.of(), Optional.empty(), List.of()));
        }
    }

    private FoundPartition kept(String topicFolder, int number) throws IOException {
        return keep.apply(partition(topicFolder + "/" + number, number));
    }

    private FoundTopic newer(FoundTopic one, FoundTopic other) {
        boolean first = one.newest().writtenMs() >= other.newest().writtenMs();
        passedOver.accept((first ? other : one).folder(), "it holds an earlier topic with the name " + one.name());
        return first ? one : other;
    }

    private Optional<FoundTopic> topic(Begun begun) throws IOException {
        String folder = begun.folder();
        Map<Integer, FoundPartition> found = begun.found();
        Optional<TakeOver> mark = begun.mark();
        List<Manifest> manifests =
                found.values().stream().flatMap(one -> one.manifest().stream()).toList();
        if (manifests.isEmpty() && begun.retired().isEmpty()) {
            found.values().stream()
                    .filter(one -> one.state() == FoundPartition.State.INCOMPLETE)
                    .findFirst()
                    .ifPresent(one -> unreadable.accept(
                            folder,
                            mark.flatMap(TakeOver::owner)
                                    .map(id -> "the cluster " + id
                                            + " has taken it over; its topic comes back with --from " + id)
                                    .orElse(String.join("; ", one.notes()))));
        }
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
                .map(newest -> new FoundTopic(folder, newest, partitions, List.of(), mark, begun.retired())
                        .owning(manifests.stream()
                                .flatMap(one -> one.adopted().stream())
                                .toList()));
    }

    /** The best manifest in a partition's folder. */
    public FoundPartition partition(String folder, int number) throws IOException {
        return FoundPartition.in(indexes, folder, number);
    }
}
