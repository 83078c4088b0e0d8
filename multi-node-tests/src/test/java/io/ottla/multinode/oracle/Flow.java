package io.ottla.multinode.oracle;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A generated stream or table.
 *
 * @param dsl its object of the Streams API
 * @param text how it was built, for the report of a difference
 */
record Flow<T>(T dsl, String text, Set<Certain> certain) {
    static <T> Flow<T> source(T dsl, Input input) {
        return new Flow<>(dsl, input.toString(), EnumSet.allOf(Certain.class));
    }

    /** The result of one more operator. */
    <R> Flow<R> then(String operator, R result) {
        return new Flow<>(result, text + "." + operator, certain);
    }

    /** The result of an operator with a second operand. */
    <R> Flow<R> then(String operator, Flow<?> other, R result) {
        Set<Certain> both = copy();
        both.retainAll(other.certain);
        return new Flow<>(result, text + "." + operator + "(" + other.text + ")", both);
    }

    /** The same with the certainties of only this operand. */
    Flow<T> asCertainAs(Flow<?> other) {
        return new Flow<>(dsl, text, other.certain);
    }

    Flow<T> without(Certain... lost) {
        Set<Certain> rest = copy();
        List.of(lost).forEach(rest::remove);
        return new Flow<>(dsl, text, rest);
    }

    /** Loses these unless it has that. */
    Flow<T> unless(Certain needed, Certain... lost) {
        return has(needed) ? this : without(lost);
    }

    /** After an operator that chooses by {@link Tally#choice}. */
    Flow<T> chosenByValue() {
        return unless(Certain.ONLY_REPEATS, Certain.NO_LOSS);
    }

    /** After an aggregation, whose result has the headers of the record that came last. */
    Flow<T> aggregated() {
        return unless(Certain.ORDER, Certain.HEADERS);
    }

    boolean has(Certain property) {
        return certain.contains(property);
    }

    private Set<Certain> copy() {
        Set<Certain> copy = EnumSet.noneOf(Certain.class);
        copy.addAll(certain);
        return copy;
    }
}
