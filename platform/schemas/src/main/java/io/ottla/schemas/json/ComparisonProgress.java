package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.JsonText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How far one comparison has come: the pairs of schemas that it is visiting, its cost, and what it has looked up. Recursive schemas return
 * to the same nodes, so nodes are tracked by identity. A pair that is already being compared is assumed to be compatible.
 */
final class ComparisonProgress {
    private static final int STEPS_LIMIT = 50_000;
    private static final int LOOKS_LIMIT = 1_000_000;
    private static final int GLANCES_OF_STEP = 20;
    private static final int DEPTH_LIMIT = 400;

    private final Set<Pair> underWay = new HashSet<>();
    private final IdentityHashMap<JsonNode, SchemaView> targets = new IdentityHashMap<>();
    private final IdentityHashMap<SchemaView, SchemaView> spelledOut = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, Integer> lastBranches = new IdentityHashMap<>();
    private final Set<Pair> same = new HashSet<>();
    private int steps;
    private int looks;
    private long glances;
    private boolean tooDeep;

    private record Pair(Identity reader, Identity writer) {
        Pair(SchemaView reader, SchemaView writer) {
            this(new Identity(reader.node()), new Identity(writer.node()));
        }
    }

    /** Begins to compare the two; false if that is under way, or would cost too much. */
    boolean enter(SchemaView reader, SchemaView writer) {
        return spend(1, underWay.size()) && underWay.add(new Pair(reader, writer));
    }

    /** Counts work at this depth; false if there has been too much. */
    boolean spend(int cost, int depth) {
        tooDeep |= depth >= DEPTH_LIMIT;
        steps = (int) Math.min(STEPS_LIMIT + 1, (long) steps + cost);
        return !isExhausted();
    }

    /** Counts work of which many pieces make a step; false if there has been too much. */
    boolean glance(int pieces) {
        glances += pieces;
        int cost = (int) (glances / GLANCES_OF_STEP);
        glances %= GLANCES_OF_STEP;
        return spend(cost, 0);
    }

    /** {@link Unevaluated#forWriting}, once for each schema. */
    SchemaView spelledOut(SchemaView writer) {
        return spelledOut.computeIfAbsent(writer, _ -> Unevaluated.forWriting(writer, this));
    }

    void leave(SchemaView reader, SchemaView writer) {
        underWay.remove(new Pair(reader, writer));
    }

    /** Follows references, and gives the same object for the same schema. */
    SchemaView followed(SchemaView schema) {
        return schema.has("$ref") ? targets.computeIfAbsent(schema.node(), node -> schema.followed()) : schema;
    }

    /** Whether two schemas say the same, also in all that they refer to. False if there is no time left to tell. */
    boolean areSame(SchemaView reader, SchemaView writer) {
        Set<Pair> seen = new HashSet<>();
        Deque<SchemaView> left = new ArrayDeque<>(List.of(reader));
        Deque<SchemaView> right = new ArrayDeque<>(List.of(writer));
        while (!left.isEmpty()) {
            SchemaView one = followed(left.remove());
            SchemaView other = followed(right.remove());
            Pair pair = new Pair(one, other);
            if (!same.contains(pair)
                    && seen.add(pair)
                    && (looks > LOOKS_LIMIT || !outline(one, left).equals(outline(other, right)))) {
                return false;
            }
        }
        same.addAll(seen);
        return true;
    }

    /** A schema's assertions, in which the schemas within it are numbers. Those are added to the queue. */
    private JsonNode outline(SchemaView schema, Deque<SchemaView> queue) {
        ObjectNode outline = JsonText.object().put("", schema.acceptsNothing());
        schema.node()
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(Keywords::asserts)
                .sorted()
                .forEach(name -> outline.set(name, Keywords.mapped(name, schema.get(name), "", (inner, at) -> {
                    looks++;
                    queue.add(schema.with(inner));
                    return IntNode.valueOf(queue.size());
                })));
        return outline;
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
