package io.ottla.budget.plan;

import static io.ottla.budget.table.Checkout.table;
import static io.ottla.budget.table.Checkout.tagged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ottla.budget.table.Checkout;
import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final Budget BUDGET = new Budget(10, 20, 60);
    private static final String ROWS = """
            0.1.0 - build rotation 0 0 5 -
            Tour broker nodes always 1 0 10 -
            Crash broker faults always 3 0 10 0.1.0
            Cut broker faults rotation 3 0 40 -
            Pause broker faults rotation 3 0 40 -""";

    private final TestSources sources = new TestSources(List.of(
            tagged("Tour", "nodes", "part:broker"),
            tagged("Crash", "faults", "part:broker"),
            tagged("Cut", "faults", "part:broker"),
            tagged("Pause", "faults", "part:broker"),
            tagged("Week", "long", "part:tier")));
    private final Selection selection = new Selection(sources, table(ROWS));

    @Test
    void namesEachClassThatItLeavesOutWithItsCommand() {
        assertThat(selection.ofCi(BUDGET, 7, List.of("tier/src/main/java/Round.java", "mirror/README.md")))
                .containsExactly(
                        "system io/ottla/Tour.java",
                        "faults io/ottla/Crash.java",
                        "faults io/ottla/Pause.java",
                        "release 0.1.0",
                        "note Left out: make long CLASSES=Week",
                        "note Left out: make test-system CLASSES=Cut",
                        "note Left out: the long forms and the methods tagged \"long\" of all classes: make long",
                        "note Changed parts: tier",
                        "note SLICE=7 is turn 2 of a rotation of 2 runs. It has 3 of 4 system test classes, planned for 55 s.");
    }

    @Test
    void plansNoRunOfCiWhileARowIsMissing() {
        Selection incomplete = new Selection(sources, table(ROWS.replaceFirst("Cut.*\n", "")));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> incomplete.ofCi(BUDGET, 0, List.of()))
                .withMessageContaining("Cut has no row");
        assertThat(incomplete.of("test-system", List.of(), List.of("Cut"))).containsExactly("faults io/ottla/Cut.java");
    }

    @Test
    void choosesTheClassesOfATarget() {
        assertThat(selection.of("test-nodes", List.of(), List.of())).containsExactly("system io/ottla/Tour.java");
        assertThat(selection.of("test-system", List.of("broker"), List.of())).hasSize(5);
        assertThat(selection.of("long", List.of("tier"), List.of())).containsExactly("long io/ottla/Week.java");
        assertThat(selection.of("long", List.of(), List.of("io.ottla.Cut"))).containsExactly("long io/ottla/Cut.java");
    }

    @Test
    void refusesAPartOrClassThatTheTargetLacks() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> selection.of("test-system", List.of("broker", "teir"), List.of()))
                .withMessageContaining("no part 'teir'; use some of broker");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> selection.of("test-system", List.of(), List.of("Tour", "Week")))
                .withMessageContaining("no class 'Week'");
    }

    @Test
    void aChangeConcernsItsOwnTestsAndThePartsOfItsProductCode() {
        List<String> files = List.of("storage/src/test/java/io/ottla/Cut.java", "streams/node/pom.xml", "ottla");

        assertThat(Change.of(files, sources))
                .isEqualTo(new Change(Set.of("Cut"), Set.of("streams", "cli", "packaging")));
    }

    @Test
    void everyModuleOfTheProductConcernsPartsThatExist() throws IOException {
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(Checkout.ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> !module.matches("checks/.*|multi-node-tests|benchmarks"))
                .toList();
        List<String> parts =
                CostTable.of(Checkout.ROOT).rows().stream().map(Cost::part).toList();

        assertThat(Change.PARTS_BY_FOLDER.keySet()).containsAll(modules);
        assertThat(Change.PARTS_BY_FOLDER.values())
                .allSatisfy(concerned -> assertThat(concerned).isSubsetOf(parts));
    }
}
