package io.ottla.coordinators.group.format;

import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.coordinators.runtime.format.FieldReader;
import io.ottla.coordinators.runtime.format.FieldWriter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The topology of a streams group.
 *
 * <pre>
 *   topology:        epoch | subtopologies
 *   subtopology:     id | sources | patterns | changelogs | repartition sinks | repartition sources | copartition groups
 *   internal topic:  name | partitions | int16 replication factor | pairs of key and value
 * </pre>
 */
final class TopologyFormat {
    private TopologyFormat() {}

    static void write(FieldWriter out, Topology topology) {
        out.int32(topology.epoch()).structs(topology.subtopologies(), part -> {
            out.compactString(part.id())
                    .array(part.sources(), out::compactString)
                    .array(part.sourcePatterns(), out::compactString);
            writeTopics(out, part.changelogs());
            out.array(part.repartitionSinks(), out::compactString);
            writeTopics(out, part.repartitionSources());
            out.structs(
                    part.copartitioned(),
                    group -> out.array(group.sources(), out::int16)
                            .array(group.sourcePatterns(), out::int16)
                            .array(group.repartitionSources(), out::int16));
        });
    }

    private static void writeTopics(FieldWriter out, List<Topology.InternalTopic> topics) {
        out.structs(
                topics,
                topic -> writePairs(
                        out.compactString(topic.name())
                                .int32(topic.partitions())
                                .int16(topic.replicationFactor()),
                        topic.configs()));
    }

    static FieldWriter writePairs(FieldWriter out, SortedMap<String, String> pairs) {
        return out.structs(
                pairs.entrySet(), pair -> out.compactString(pair.getKey()).compactString(pair.getValue()));
    }

    static Topology read(FieldReader in) {
        return new Topology(
                in.int32(),
                in.structs(() -> new Topology.Subtopology(
                        in.compactString(),
                        in.array(in::compactString),
                        in.array(in::compactString),
                        readTopics(in),
                        in.array(in::compactString),
                        readTopics(in),
                        in.structs(() -> new Topology.Copartitioned(
                                in.array(in::int16), in.array(in::int16), in.array(in::int16))))));
    }

    private static List<Topology.InternalTopic> readTopics(FieldReader in) {
        return in.structs(() -> new Topology.InternalTopic(in.compactString(), in.int32(), in.int16(), readPairs(in)));
    }

    static SortedMap<String, String> readPairs(FieldReader in) {
        SortedMap<String, String> pairs = new TreeMap<>();
        in.structs(() -> Map.entry(in.compactString(), in.compactString()))
                .forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return pairs;
    }
}
