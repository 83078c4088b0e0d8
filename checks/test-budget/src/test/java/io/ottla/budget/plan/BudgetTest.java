package io.ottla.budget.plan;

import static io.ottla.budget.table.Checkout.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.budget.table.Checkout;
import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class BudgetTest {
    @Test
    void theTableOfTheCheckoutFitsTheBudgetOfCi() throws IOException {
        assertThat(Budget.OF_CI.problems(CostTable.of(Checkout.ROOT))).isEmpty();
    }

    @Test
    void everyRunChecksTheEarlierReleases() throws IOException {
        String promises = "multinode\\.release\\.(Preview|Release\\d+|Libraries|MessageNames|Upgrade)IT";

        assertThat(CostTable.of(Checkout.ROOT).rows())
                .filteredOn(row -> row.name().matches(promises))
                .hasSizeGreaterThanOrEqualTo(7)
                .allMatch(Cost::always);
    }

    @Test
    void addsEachBuildOnceToTheLongerOfTheTwoRuns() {
        String build = "0.1.0 - build rotation 0 0 50 -";
        String others = "A a system always 0 0 60 0.1.0\nB a nodes always 0 0 40 0.1.0";
        CostTable fewFaults = table(build, others, "C a faults always 0 0 30 -");
        CostTable manyFaults = table(build, others, "C a faults always 0 0 70 -");

        assertThat(Budget.secondsOf(Budget.always(fewFaults), fewFaults)).isEqualTo(100);
        assertThat(Budget.secondsOf(Budget.always(manyFaults), manyFaults)).isEqualTo(120);
    }

    @Test
    void namesEachStepAboveItsBudgetAndEachPartThatARunWouldMiss() {
        CostTable table = table(
                "storage/ - unit always 0 0 6 -",
                "Tour cli smoke always 1 0 5 -",
                "A broker faults always 0 0 21 -",
                "B broker system always 0 0 1 -",
                "C tier system rotation 0 0 1 -",
                "D tier faults rotation 0 0 10 -");

        assertThat(new Budget(10, 20, 30).problems(table))
                .map(line -> line.replaceFirst(":.*", ""))
                .containsExactly(
                        "the classes of 'make test' take 11 s of 10 s",
                        "the system tests that always run take 21 s of 20 s",
                        "D fits into no slice",
                        "no tour of the part tier always runs",
                        "no fault test of the part tier always runs");
    }
}
