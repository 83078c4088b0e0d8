package io.ottla.budget.table;

import java.nio.file.Path;

/** The real checkout, and made-up test classes. */
public final class Checkout {
    /** Maven runs a module's tests in its folder. */
    public static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private Checkout() {}

    /** A class of the module {@code storage} with these tags. */
    public static TestClass tagged(String name, String... tags) {
        StringBuilder source = new StringBuilder();
        for (String tag : tags) {
            source.append("@Tag(\"").append(tag).append("\")\n");
        }
        return new TestClass("storage/src/test/java/io/ottla/" + name + ".java", source + "class " + name + " {}\n");
    }

    /** A table whose rows have spaces instead of tabs. */
    public static CostTable table(String... rows) {
        return CostTable.parse(String.join("\n", rows).replace(' ', '\t'));
    }
}
