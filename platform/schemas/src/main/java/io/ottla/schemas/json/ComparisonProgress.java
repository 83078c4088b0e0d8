package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How far one comparison has come: the pairs of schemas that it is visiting, its cost, and what it has looked up. Recursive schemas return
 * to the same nodes, so nodes are tracked by identity. A pair that is already being compared is assumed to be compatible.
 */
final class ComparisonProgress {
    private static final int STEPS_LIMIT = 50_000;
    private static final int DEPTH_LIMIT = 400;

    private final Set<Pair> underWay = new HashSet<>();
    private final IdentityHashMap<JsonNode, SchemaView> targets = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, Integer> lastBranches = new IdentityHashMap<>();
    private int steps;
    private boolean tooDeep;

    private record Pair(JsonNode reader, JsonNode writer) {
        @Override
        @SuppressWarnings("ReferenceEquality") // Identity is what is asked for.
        public boolean equals(Object other) {
            return other instanceof Pair pair && pair.reader == reader && pair.writer == writer;
        }

        @Override
        public int hashCode() {
            return Objects.hash(System.identityHashCode(reader), System.identityHashCode(writer));
        }
    }

    /** Begins to compare the two; false if that is under way, or would cost too much. */
    boolean enter(SchemaView reader, SchemaView writer) {
        return spend(1, underWay.size()) && underWay.add(new Pair(reader.node(), writer.node()));
    }

    /** Counts work at this depth; false if there has been too much. */
    boolean spend(int cost, int depth) {
        tooDeep |= depth >= DEPTH_LIMIT;
        steps = (int) Math.min(STEPS_LIMIT + 1, (long) steps + cost);
        return !isExhausted();
    }

    void leave(SchemaView reader, SchemaView writer) {
        underWay.remove(new Pair(reader.node(), writer.node()));
    }

    /** Follows references, and gives the same object for the same schema. */
    SchemaView followed(SchemaView schema) {
        return SchemaView.REFERENCES.stream().anyMatch(schema::has)
                ? targets.computeIfAbsent(schema.node(), node -> schema.followed())
                : schema;
    }

    /** Whether a branch of a choice passes. Two versions mostly keep their order, so the search begins where the last one ended. */
    boolean anyBranch(JsonNode branches, Predicate<JsonNode> passes) {
        int first = lastBranches.getOrDefault(branches, 0);
        for (int tried = 0; tried < branches.size(); tried++) {
            int index = (first + tried) % branches.size();
            if (passes.test(branches.path(index))) {
                lastBranches.put(branches, index);
                return true;
            }
        }
        return false;
    }

    /** Whether the comparison was cut short. */
    boolean isExhausted() {
        return tooDeep || steps > STEPS_LIMIT;
    }
}
