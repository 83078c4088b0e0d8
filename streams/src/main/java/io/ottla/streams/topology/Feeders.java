package io.ottla.streams.topology;

import io.ottla.streams.store.TypedStoreBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sub-topologies whose records meet behind a repartition topic, on their way to a window. If their tasks advance unevenly, the
 * window drops the records of the slower ones.
 *
 * @param graceMs the shortest grace of those windows
 */
public record Feeders(Set<Integer> subtopologies, long graceMs) {
    private static final long NO_WINDOW = Long.MAX_VALUE;

    /** No sub-topology is in two of them. */
    public static List<Feeders> of(TopologyPlan plan) {
        List<Feeders> all = new ArrayList<>();
        for (Subtopology reader : plan.subtopologies()) {
            long graceMs = graceFrom(plan, reader, new HashSet<>());
            Set<Integer> writers = new HashSet<>();
            plan.subtopologies().stream()
                    .filter(writer -> feeds(plan, writer, reader))
                    .forEach(writer -> writers.add(writer.id()));
            if (graceMs == NO_WINDOW || writers.isEmpty()) {
                continue;
            }
            for (Feeders other : List.copyOf(all)) {
                if (!Collections.disjoint(other.subtopologies, writers)) {
                    all.remove(other);
                    writers.addAll(other.subtopologies);
                    graceMs = Math.min(graceMs, other.graceMs);
                }
            }
            all.add(new Feeders(Set.copyOf(writers), graceMs));
        }
        return all;
    }

    private static boolean feeds(TopologyPlan plan, Subtopology writer, Subtopology reader) {
        return writer.sinkTopics().stream()
                .anyMatch(topic -> plan.repartitionTopics().containsKey(topic) && reader.reads(topic));
    }

    /** The shortest grace in this sub-topology and in those that it feeds. */
    private static long graceFrom(TopologyPlan plan, Subtopology part, Set<Integer> seen) {
        seen.add(part.id());
        long graceMs = part.stores().values().stream()
                .flatMapToLong(store -> TypedStoreBuilder.graceMs(store).stream())
                .min()
                .orElse(NO_WINDOW);
        for (Subtopology reader : plan.subtopologies()) {
            if (!seen.contains(reader.id()) && feeds(plan, part, reader)) {
                graceMs = Math.min(graceMs, graceFrom(plan, reader, seen));
            }
        }
        return graceMs;
    }
}
