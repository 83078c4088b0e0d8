package io.ottla.budget.starts;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class that starts more than its row of the table allows, and reports the count for {@code .ci/times}. JUnit finds it
 * by itself. It is off in runs without a budget, such as the long forms.
 */
public final class StartsCheck implements BeforeAllCallback {
    /** The ending of the file that has a class's count. */
    public static final String REPORT = ".starts";

    /** The first class of a JVM also makes class archives and compiles peers. */
    private static final int SPARE_JVMS = 4;

    /** Made by JUnit. */
    public StartsCheck() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        String root = System.getProperty("ottla.budget.root", "");
        if (!root.isEmpty() && context.getEnclosingTestClasses().isEmpty()) {
            String name = TestClass.nameOf(context.getRequiredTestClass().getName());
            // JUnit closes a store's first entry last, so the class's own clusters have ended by then.
            AutoCloseable check = () -> check(name, Path.of(root), Starts.OF_THIS_JVM.endOfClass());
            context.getStore(ExtensionContext.Namespace.create(StartsCheck.class))
                    .put(name, check);
        }
    }

    private static void check(String name, Path root, Starts.Count count) throws IOException {
        if (count.nodes() + count.jvms() > 0) {
            Path reports = Files.createDirectories(Path.of(System.getProperty("ottla.test.reports")));
            Files.writeString(reports.resolve(name + REPORT), count.nodes() + " " + count.jvms());
            Optional<String> excess = excess(name, CostTable.of(root), count);
            if (excess.isPresent()) {
                throw new AssertionError(excess.get());
            }
        }
    }

    /** Why this count is too high for the class; nothing if it fits. */
    static Optional<String> excess(String name, CostTable table, Starts.Count count) {
        Optional<Cost> row = table.find(name);
        int nodes = row.map(Cost::nodes).orElse(0);
        int jvms = row.map(Cost::jvms).orElse(0);
        if (count.nodes() <= nodes && count.jvms() <= jvms + SPARE_JVMS) {
            return Optional.empty();
        }
        String started = name + " started " + count.nodes() + " nodes and " + count.jvms() + " other JVMs";
        return Optional.of(
                row.isEmpty()
                        ? started + ", but has no row in " + CostTable.FILE + ". Give it a layer and a part as its tags"
                                + " if it has none, and run '.ci/times --write'."
                        : started + ", but its row in " + CostTable.FILE + " has " + nodes + " and " + jvms
                                + ". Share a cluster, or run '.ci/times --write' to accept the cost.");
    }
}
