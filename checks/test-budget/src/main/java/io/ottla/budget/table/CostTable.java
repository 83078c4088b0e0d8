package io.ottla.budget.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The contents of {@code .ci/costs.tsv}.
 *
 * @param rows sorted by part, layer and name
 */
public record CostTable(List<Cost> rows) {
    /** The table's place in a checkout. */
    public static final String FILE = ".ci/costs.tsv";

    private static final String HEADER = "name\tpart\tlayer\trun\tnodes\tjvms\tseconds\tneeds";
    private static final String ALWAYS = "always";
    private static final String ROTATION = "rotation";
    private static final String ROW = "[^\t]+\t[^\t]+\t[a-z]+\t(always|rotation)(\t[0-9]{1,6}){3}\t[^\t]+";

    /** Sorts the rows. */
    public CostTable {
        rows = rows.stream()
                .sorted(Comparator.comparing(Cost::part)
                        .thenComparing(Cost::layer)
                        .thenComparing(Cost::name))
                .toList();
    }

    /** The table of the checkout in this folder. */
    public static CostTable of(Path root) throws IOException {
        return parse(Files.readString(root.resolve(FILE)));
    }

    /**
     * Reads the text of a table.
     *
     * @throws IllegalArgumentException with the number of a line that is no row, or that repeats a name
     */
    public static CostTable parse(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        List<Cost> rows = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (line.isEmpty() || line.equals(HEADER)) {
                continue;
            }
            String place = FILE + ", line " + (index + 1);
            Cost row = row(line)
                    .orElseThrow(() -> new IllegalArgumentException(
                            place + " is no row. It needs these cells between tabs: " + HEADER.replace('\t', ' ')));
            if (!names.add(row.name())) {
                throw new IllegalArgumentException(place + " is a second row for " + row.name());
            }
            rows.add(row);
        }
        return new CostTable(rows);
    }

    private static Optional<Cost> row(String line) {
        if (!line.matches(ROW)) {
            return Optional.empty();
        }
        String[] cells = line.split("\t");
        return Layer.named(cells[2])
                .map(layer -> new Cost(
                        cells[0],
                        cells[1],
                        layer,
                        cells[3].equals(ALWAYS),
                        Integer.parseInt(cells[4]),
                        Integer.parseInt(cells[5]),
                        Integer.parseInt(cells[6]),
                        cells[7].equals(Cost.NONE) ? List.of() : List.of(cells[7].split(","))));
    }

    /** The row of this name. */
    public Optional<Cost> find(String name) {
        return rows.stream().filter(row -> row.name().equals(name)).findFirst();
    }

    /** One line for each difference between the table and the test sources. */
    public List<String> differencesFrom(TestSources sources) {
        List<String> differences = new ArrayList<>();
        List<Cost> expected = sources.unmeasuredRows();
        for (Cost wanted : expected) {
            Optional<Cost> row = find(wanted.name());
            if (row.isEmpty()) {
                differences.add(wanted.name() + " has no row: run it, then '.ci/times --write'");
            } else if (row.get().layer() != wanted.layer() || !row.get().part().equals(wanted.part())) {
                differences.add(wanted.name() + " has other tags than its row: run '.ci/times --write'");
            }
        }
        for (Cost row : rows) {
            if (row.layer() != Layer.BUILD
                    && expected.stream().noneMatch(one -> one.name().equals(row.name()))) {
                differences.add(row.name() + " has a row, but no test in its layer: run '.ci/times --write'");
            }
            row.needs().stream()
                    .filter(release -> find(release).isEmpty())
                    .forEach(release -> differences.add(row.name() + " needs " + release + ", which has no row"));
        }
        return differences;
    }

    /** The text of the file. */
    public String text() {
        return rows.stream().map(CostTable::line).collect(Collectors.joining("\n", HEADER + "\n", "\n"));
    }

    private static String line(Cost row) {
        return String.join(
                "\t",
                row.name(),
                row.part(),
                row.layer().toString(),
                row.always() ? ALWAYS : ROTATION,
                Integer.toString(row.nodes()),
                Integer.toString(row.jvms()),
                Integer.toString(row.seconds()),
                row.needs().isEmpty() ? Cost.NONE : String.join(",", row.needs()));
    }
}
