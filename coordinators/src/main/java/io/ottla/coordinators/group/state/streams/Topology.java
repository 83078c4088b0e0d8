package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.GroupError;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** The topics that an application reads and writes, by subtopology. The subtopologies are sorted by their ids. */
public record Topology(int epoch, List<Subtopology> subtopologies) {
    static final Topology NONE = new Topology(-1, List.of());

    /** Ids are numbers in all known clients, so shorter ones come first. */
    public Topology {
        subtopologies = subtopologies.stream()
                .sorted(Comparator.comparingInt((Subtopology part) -> part.id().length())
                        .thenComparing(Subtopology::id))
                .toList();
    }

    /** Processors that run together, as one task for each partition of their inputs. */
    public record Subtopology(
            String id,
            List<String> sources,
            List<String> sourcePatterns,
            List<InternalTopic> changelogs,
            List<String> repartitionSinks,
            List<InternalTopic> repartitionSources,
            List<Copartitioned> copartitioned) {

        /** The topics that its tasks read. */
        public Stream<String> inputs() {
            return Stream.concat(sources.stream(), repartitionSources.stream().map(InternalTopic::name));
        }

        Stream<InternalTopic> internalTopics() {
            return Stream.concat(repartitionSources.stream(), changelogs.stream());
        }
    }

    /**
     * A topic that is created for the application.
     *
     * @param partitions 0 if the coordinator decides
     * @param replicationFactor 0 or -1 for the cluster's default
     */
    public record InternalTopic(String name, int partitions, int replicationFactor, SortedMap<String, String> configs) {
        InternalTopic with(int decided) {
            return new InternalTopic(name, decided, replicationFactor, configs);
        }
    }

    /** Inputs that need the same number of partitions, as indexes into the lists of their subtopology. */
    public record Copartitioned(
            List<Integer> sources, List<Integer> sourcePatterns, List<Integer> repartitionSources) {}

    /** The names of all its topics. */
    public SortedSet<String> topics() {
        SortedSet<String> names = new TreeSet<>();
        for (Subtopology part : subtopologies) {
            names.addAll(part.sources());
            names.addAll(part.repartitionSinks());
            part.internalTopics().forEach(topic -> names.add(topic.name()));
        }
        return names;
    }

    /** Why no cluster could run it. */
    Optional<GroupError> fault() {
        if (subtopologies.stream().anyMatch(part -> !part.sourcePatterns().isEmpty())) {
            return Optional.of(GroupError.of(Errors.INVALID_REQUEST, "Streams groups do not support source patterns."));
        }
        Set<String> ids = new HashSet<>();
        return subtopologies.stream()
                .flatMap(part -> (ids.add(part.id()) ? fault(part) : Optional.of("occurs twice"))
                        .map(words -> "The subtopology " + part.id() + " " + words + ".").stream())
                .findFirst()
                .or(() -> PartitionCounts.undecidable(this)
                        .map(topic -> "The repartition topic " + topic
                                + " has no partition count, and no path leads to it from a source topic."))
                .map(words -> GroupError.of(Errors.STREAMS_INVALID_TOPOLOGY, words));
    }

    private static Optional<String> fault(Subtopology part) {
        if (part.inputs().findAny().isEmpty()) {
            return Optional.of("reads no topic");
        }
        for (InternalTopic changelog : part.changelogs()) {
            if (changelog.partitions() != 0) {
                return Optional.of("sets the partition count of the changelog " + changelog.name());
            }
        }
        if (part.repartitionSources().stream().anyMatch(topic -> topic.partitions() < 0)) {
            return Optional.of("has a repartition topic with a negative partition count");
        }
        boolean fits = part.copartitioned().stream()
                .allMatch(group -> within(group.sources(), part.sources())
                        && within(group.sourcePatterns(), part.sourcePatterns())
                        && within(group.repartitionSources(), part.repartitionSources()));
        return fits ? Optional.empty() : Optional.of("copartitions a topic that it does not read");
    }

    private static boolean within(List<Integer> indexes, List<?> list) {
        return indexes.stream().allMatch(index -> index >= 0 && index < list.size());
    }

    /** Every string in it, and an empty one for each index. */
    Stream<String> texts() {
        Stream.Builder<String> texts = Stream.builder();
        for (Subtopology part : subtopologies) {
            texts.add(part.id());
            Stream.of(part.sources(), part.sourcePatterns(), part.repartitionSinks())
                    .forEach(names -> names.forEach(texts));
            part.internalTopics().forEach(topic -> {
                texts.add(topic.name());
                topic.configs().forEach((key, value) -> texts.add(key).add(value));
            });
            for (Copartitioned group : part.copartitioned()) {
                texts.add("");
                Stream.of(group.sources(), group.repartitionSources())
                        .flatMap(List::stream)
                        .forEach(index -> texts.add(""));
            }
        }
        return texts.build();
    }
}
