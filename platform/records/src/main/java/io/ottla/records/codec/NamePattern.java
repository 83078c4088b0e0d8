package io.ottla.records.codec;

import io.ottla.schemas.CountedPattern;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.util.Collection;
import java.util.List;

/** Matches names with a user's regular expression, in a bounded number of steps (safety rule X1). */
public final class NamePattern {
    private NamePattern() {}

    /**
     * The names that match as a whole, sorted.
     *
     * @throws UnfitData if the pattern backtracks for too long
     */
    public static List<String> select(String regex, Collection<String> names) {
        CountedPattern pattern = new CountedPattern(regex);
        Steps steps = new Steps(names.stream().mapToInt(String::length).sum());
        return names.stream()
                .filter(name -> pattern.isAllOf(name, steps))
                .sorted()
                .toList();
    }
}
