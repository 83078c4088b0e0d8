package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Finds the branches of a reader's {@code oneOf} that may accept the same written value, which the reader then refuses. Branches that
 * the writer's own {@code oneOf} has too never share a written value. Others must be seen to exclude each other. For one comparison.
 */
final class Overlaps {
    private static final int MAX_DEPTH = 8;

    private final ComparisonProgress progress;
    private final Alternatives alternatives;
    private final Map<List<Identity>, List<Integer>> changed = new HashMap<>();

    Overlaps(ComparisonProgress progress, Alternatives alternatives) {
        this.progress = progress;
        this.alternatives = alternatives;
    }

    /** The indexes of two branches that may both accept a value of the writer, which has no choice at its top. */
    Optional<List<Integer>> find(Comparison comparison, SchemaView reader, SchemaView writer) {
        JsonNode branches = reader.get("oneOf");
        List<Integer> doubtful = writer.exclusive().stream()
                .map(written -> {
                    List<Identity> both = List.of(new Identity(branches), new Identity(written));
                    List<Integer> known = changed.get(both);
                    // The search compares branches, and so may come here again.
                    List<Integer> found =
                            known == null ? changedBranches(comparison, reader, writer.with(written)) : known;
                    changed.put(both, found);
                    return found;
                })
                .reduce((one, other) -> one.size() <= other.size() ? one : other)
                .orElseGet(() -> IntStream.range(0, branches.size()).boxed().toList());
        for (int one : doubtful) {
            SchemaView first = reader.with(branches.path(one));
            if (exclude(first, writer, 0)) {
                continue;
            }
            for (int other = 0; other < branches.size() && !progress.isExhausted(); other++) {
                SchemaView second = reader.with(branches.path(other));
                if (other != one && !exclude(second, writer, 0) && !exclude(first, second, 0)) {
                    return Optional.of(List.of(Math.min(one, other), Math.max(one, other)));
                }
            }
        }
        return Optional.empty();
    }

    /** The reader's branches that are neither equal to a written one of their own, nor narrower. */
    private List<Integer> changedBranches(Comparison comparison, SchemaView reader, SchemaView written) {
        List<SchemaView> branches = reader.children("oneOf");
        Set<Identity> taken = new HashSet<>();
        List<Integer> result =
                new ArrayList<>(IntStream.range(0, branches.size()).boxed().toList());
        for (BiPredicate<SchemaView, SchemaView> covers :
                List.<BiPredicate<SchemaView, SchemaView>>of(progress::areSame, comparison::accepts)) {
            result.removeIf(index -> progress.anyBranch(
                    written.node(),
                    former -> !taken.contains(new Identity(former))
                            && progress.glance(1)
                            && covers.test(written.with(former), branches.get(index))
                            && taken.add(new Identity(former))));
        }
        return result;
    }

    /** Whether no value fits both, as far as types, listed values and required properties show. */
    private boolean exclude(SchemaView one, SchemaView other, int depth) {
        if (depth > MAX_DEPTH || !progress.glance(1)) {
            return false;
        }
        List<SchemaView> others = alternatives.of(other);
        return alternatives.of(one).stream()
                .allMatch(left -> others.stream().allMatch(right -> excludePlainly(left, right, depth)));
    }

    private boolean excludePlainly(SchemaView one, SchemaView other, int depth) {
        progress.glance(one.get("enum").size() / 10 + other.get("enum").size() / 10 + 1);
        Optional<Set<String>> values = ValueRules.values(one);
        Optional<Set<String>> otherValues = ValueRules.values(other);
        if (values.isPresent() && otherValues.isPresent()) {
            return Collections.disjoint(values.get(), otherValues.get());
        }
        Types otherTypes = Types.of(other);
        return Types.of(one).names().stream()
                .filter(otherTypes::include)
                .allMatch(type -> excludeAs(type, one, other, depth) || excludeAs(type, other, one, depth));
    }

    /** Whether a demand of the first on values of this type contradicts the second. */
    private boolean excludeAs(String type, SchemaView one, SchemaView other, int depth) {
        return switch (type) {
            case "object" ->
                one.get("required")
                        .valueStream()
                        .anyMatch(name -> exclude(
                                Properties.of(one, name.asText()), Properties.of(other, name.asText()), depth + 1));
            case "integer", "number" ->
                Bound.of(one, true)
                        .flatMap(least -> Bound.of(other, false).map(least::liesAbove))
                        .orElse(false);
            case "string" -> exceeds(one.get("minLength"), other.get("maxLength"));
            case "array" -> exceeds(one.get("minItems"), other.get("maxItems"));
            default -> false;
        };
    }

    private static boolean exceeds(JsonNode least, JsonNode most) {
        return least.isNumber() && most.isNumber() && least.decimalValue().compareTo(most.decimalValue()) > 0;
    }
}
