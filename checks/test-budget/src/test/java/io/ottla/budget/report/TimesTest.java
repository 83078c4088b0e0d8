package io.ottla.budget.report;

import static io.ottla.budget.table.Checkout.table;
import static io.ottla.budget.table.Checkout.tagged;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimesTest {
    @TempDir
    private Path root;

    @BeforeEach
    void checkOut() throws IOException {
        write("pom.xml", "<module>storage</module>");
        write(CostTable.FILE, table("LogTest broker system always 1 0 20 -").text());
        source(tagged("LogTest", "system", "part:broker"));
    }

    @Test
    void printsTheSlowestClassesTheSumsAndEachFailureWithItsCauses() throws IOException {
        source(tagged("PlainTest"));
        report("test", "PlainTest", "1,200.4", "");
        report("system", "LogTest", "50.2", """
                <error type="Broken"><![CDATA[Broken: %s
                \tat Log.open(Log.java:1)
                Caused by: java.io.IOException: disk full
                ]]></error>""".formatted("ü".repeat(1_000_000)));

        assertThat(Times.run(root, List.of()))
                .containsSubsequence(
                        "1200 s  test    PlainTest",
                        "50 s  system  LogTest",
                        "1200 s  storage/",
                        "50 s  broker",
                        "LogTest, whose row has 20 s",
                        "LogTest opens\n    Broken: üü",
                        "\n    Caused by: java.io.IOException: disk full")
                .doesNotContain("Log.java:1")
                .hasSizeLessThan(4000);
    }

    @Test
    void namesAReportThatIsCutOff() throws IOException {
        write("target/test-reports/faults/TEST-io.ottla.LogTest.xml", "<testsuite time=\"3\"><testca");

        assertThat(Times.run(root, List.of("faults"))).contains("LogTest has an incomplete report");
    }

    @Test
    void writesANewClassIntoTheRotationAndKeepsTheRowOfOneThatDidNotFinish() throws IOException {
        source(tagged("NewTest", "faults", "part:tier"));
        source(tagged("NotRunTest", "nodes", "part:tier"));
        source(tagged("Seeds", "seeded", "part:tier"));
        report("system", "LogTest", "1", "<skipped/>");
        report("faults", "NewTest", "60", "<failure>NewTest has no row in .ci/costs.tsv</failure>");
        write("target/test-reports/faults/NewTest.starts", "3 5");
        report("system", "Seeds", "30", "");
        report("test", "Seeds", "10", "");

        assertThat(Times.run(root, List.of("--write"))).endsWith("not measured\nNotRunTest\n");
        assertThat(CostTable.of(root))
                .isEqualTo(table(
                        "LogTest broker system always 1 0 20 -",
                        "NewTest tier faults rotation 3 5 60 -",
                        "Seeds tier seeded rotation 0 0 30 -"));
    }

    @Test
    void takesTheSlownessOfTheMachineOutOfTheSeconds() throws IOException {
        List<String> rows = new ArrayList<>(List.of("LogTest broker system always 1 0 20 -"));
        for (int index = 0; index < 10; index++) {
            rows.add("Same" + index + " broker system rotation 0 0 10 -");
            source(tagged("Same" + index, "system", "part:broker"));
            report("system", "Same" + index, "20", "");
        }
        write(CostTable.FILE, table(rows.toArray(String[]::new)).text());
        report("system", "LogTest", "120", "");

        Times.run(root, List.of("--write"));

        rows.set(0, "LogTest broker system always 0 0 60 -");
        assertThat(CostTable.of(root)).isEqualTo(table(rows.toArray(String[]::new)));
    }

    private void source(TestClass source) throws IOException {
        write(source.path(), source.source());
    }

    private void report(String run, String name, String seconds, String outcome) throws IOException {
        write(
                "target/test-reports/" + run + "/TEST-io.ottla." + name + ".xml",
                "<testsuite time=\"%s\"><testcase name=\"opens\">%s</testcase></testsuite>"
                        .formatted(seconds, outcome));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
