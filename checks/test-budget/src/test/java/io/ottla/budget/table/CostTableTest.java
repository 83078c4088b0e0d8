package io.ottla.budget.table;

import static io.ottla.budget.table.Checkout.table;
import static io.ottla.budget.table.Checkout.tagged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CostTableTest {
    private static final String LOG = "LogTest broker system rotation 3 0 20 -";

    @Test
    void listsEveryClassOfTheCheckout() throws IOException {
        assertThat(CostTable.of(Checkout.ROOT).differencesFrom(TestSources.of(Checkout.ROOT)))
                .isEmpty();
    }

    @Test
    void namesEachDifferenceFromTheSources() {
        TestSources sources = new TestSources(List.of(
                tagged("LogTest", "faults", "part:broker"),
                tagged("NewTest", "nodes", "part:tier"),
                tagged("PlainTest"),
                tagged("SlowTest", "long", "part:tier")));

        assertThat(table(LOG, "GoneTest tier system always 0 0 1 0.1.0").differencesFrom(sources))
                .map(line -> line.replaceFirst(": run.*", ""))
                .containsExactly(
                        "LogTest has other tags than its row",
                        "NewTest has no row",
                        "storage/ has no row",
                        "GoneTest has a row, but no test in its layer",
                        "GoneTest needs 0.1.0, which has no row");
    }

    @Test
    void readsWhatItWritesAlsoWithWindowsLineEndings() {
        CostTable table = table(LOG, "OldIT release faults always 1 2 3 0.1.0,0.2.0");

        assertThat(CostTable.parse(table.text().replace("\n", "\r\n") + "\r\n")).isEqualTo(table);
        assertThat(table.rows())
                .contains(new Cost("OldIT", "release", Layer.FAULTS, true, 1, 2, 3, List.of("0.1.0", "0.2.0")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                LOG,
                "NewTest broker sytem rotation 3 0 20 -",
                "NewTest broker system never 3 0 20 -",
                "NewTest broker system rotation 3 0 -20 -",
                "NewTest broker system rotation 3 0 20",
                "<<<<<<< HEAD"
            })
    void refusesABadLineByItsNumber(String line) {
        assertThatIllegalArgumentException().isThrownBy(() -> table(LOG, line)).withMessageContaining("line 2");
    }
}
