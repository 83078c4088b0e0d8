package io.ottla.budget.plan;

import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.TestSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** The program behind {@code .ci/select}, which describes its output. It runs in the root of a checkout. */
public final class Select {
    private Select() {}

    /** Takes {@code ci SLICE} with the changed files on standard input, or {@code TARGET PARTS CLASSES} with commas. */
    public static void main(String[] arguments) throws IOException {
        try {
            Path root = Path.of("").toAbsolutePath();
            Selection selection = new Selection(TestSources.of(root), CostTable.of(root));
            List<String> lines = arguments[0].equals("ci")
                    ? selection.ofCi(Budget.OF_CI, Long.parseLong(arguments[1]), changedFiles())
                    : selection.of(arguments[0], list(arguments[1]), list(arguments[2]));
            lines.forEach(System.out::println);
        } catch (IllegalArgumentException refused) {
            System.err.println(refused.getMessage());
            System.exit(2);
        }
    }

    private static List<String> changedFiles() throws IOException {
        return new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private static List<String> list(String words) {
        return Arrays.stream(words.split("[,\\s]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
