package io.ottla.multinode.oracle;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The values of generated applications: names with counts, such as {@code a1,b7*2}. Each input record has a name of its own. Sums
 * do not depend on the order of their terms, and show each record that was lost or doubled. Null is the empty tally.
 */
final class Tally {
    private Tally() {}

    static String plus(String first, String second) {
        return sum(first, second, 1);
    }

    /** Null if nothing is left, so that a group without rows has no result whether or not it once had rows. */
    static String minus(String first, String second) {
        String rest = sum(first, second, -1);
        return rest.isEmpty() ? null : rest;
    }

    static Set<String> names(String tally) {
        return parse(tally).keySet();
    }

    /** One of so many choices. Counts do not matter, so a replayed record changes no choice. */
    static int choice(String tally, int choices) {
        return Math.floorMod(Long.hashCode(names(tally).hashCode() * 0x9E3779B97F4A7C15L), choices);
    }

    private static String sum(String first, String second, int sign) {
        Map<String, Long> sum = parse(first);
        parse(second).forEach((name, count) -> sum.merge(name, sign * count, Long::sum));
        return sum.entrySet().stream()
                .filter(term -> term.getValue() != 0)
                .map(term -> term.getValue() == 1 ? term.getKey() : term.getKey() + "*" + term.getValue())
                .collect(Collectors.joining(","));
    }

    private static Map<String, Long> parse(String tally) {
        Map<String, Long> terms = new TreeMap<>();
        if (tally != null && !tally.isEmpty()) {
            for (String term : tally.split(",")) {
                int star = term.indexOf('*');
                terms.put(
                        star < 0 ? term : term.substring(0, star),
                        star < 0 ? 1 : Long.parseLong(term.substring(star + 1)));
            }
        }
        return terms;
    }
}
