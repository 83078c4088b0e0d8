package io.ottla.budget.table;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of rows in the table. Most are the tags of test classes, which CONTRIBUTING.md explains. */
public enum Layer {
    /** All untagged classes of one module. */
    UNIT,
    SMOKE,
    NODES,
    SEEDED,
    SYSTEM,
    FAULTS,
    /** These classes have no row, because no run with a budget has them. */
    LONG,
    /** The build of an earlier release. */
    BUILD;

    /** The layer of this name. */
    public static Optional<Layer> named(String name) {
        return Arrays.stream(values())
                .filter(one -> one.toString().equals(name))
                .findFirst();
    }

    /** Whether {@code make test} runs it. */
    public boolean isInMakeTest() {
        return this == UNIT || this == SMOKE;
    }

    /** Whether {@code make test-system} runs it. */
    public boolean isInTestSystem() {
        return this == NODES || this == SEEDED || this == SYSTEM || this == FAULTS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
