package io.ottla.budget.table;

import java.util.List;

/**
 * One row of the table.
 *
 * @param name a class without {@code io.ottla.}, a module's folder with a slash, or a release
 * @param part the part of a class; otherwise {@link #NONE}
 * @param always whether every CI run has it; the others belong to the rotation
 * @param nodes the nodes that it starts, as processes or inside the JVM
 * @param jvms the other JVMs that it starts: commands and peers
 * @param seconds its time on two cores, beside the other tests of its run
 * @param needs the releases that must be built for it
 */
public record Cost(
        String name, String part, Layer layer, boolean always, int nodes, int jvms, int seconds, List<String> needs) {
    /** An empty cell. */
    public static final String NONE = "-";

    /** Copies the list. */
    public Cost {
        needs = List.copyOf(needs);
    }

    /** The row of something that has not been measured. It joins the rotation if it can. */
    public static Cost unmeasured(String name, String part, Layer layer) {
        return new Cost(name, part, layer, layer.isInMakeTest(), 0, 0, 0, List.of());
    }

    /** This row with other figures. */
    public Cost measured(int newNodes, int newJvms, int newSeconds) {
        return new Cost(name, part, layer, always, newNodes, newJvms, newSeconds, needs);
    }
}
