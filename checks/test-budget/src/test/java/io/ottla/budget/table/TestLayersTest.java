package io.ottla.budget.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every test of the repository belongs to a target of the Makefile. */
class TestLayersTest {
    private static final Map<String, String> SOURCES = new TreeMap<>();

    private static String guide;
    private static String makefile;

    @BeforeAll
    static void readTheRepository() throws IOException {
        guide = Files.readString(Checkout.ROOT.resolve("CONTRIBUTING.md"));
        makefile = Files.readString(Checkout.ROOT.resolve("Makefile"));
        TestSources.of(Checkout.ROOT).classes().forEach(one -> SOURCES.put(one.path(), one.source()));
    }

    @Test
    void everyTestBelongsToATarget() {
        assertThat(new TestLayers(guide, makefile, SOURCES).problems()).isEmpty();
    }

    /** In the sources, a tilde stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "storage/LogTests.java | class LogTests {~    @Test | has a name that no target runs",
                "storage/LogIT.java | class LogIT {~    @Test | has a name that no target runs",
                "multi-node-tests/More.java | class More extends Faults {} | has a name that no target runs",
                "storage/LogTest.java | class LogTest {~    @Test~    @Disabled | is disabled",
                "storage/LogTest.java | class LogTest {~    static class In {~        @Test | nested class",
                "storage/LogTest.java | class LogTest {~    @Test~    @Tag(\"system\") | tag the class",
                "multi-node-tests/LogIT.java | class LogIT {~    @Test | needs one layer",
                "storage/LogTest.java | @Tag(\"sytem\")~@Tag(\"part:tier\")~    @Test | needs one layer",
                "storage/LogTest.java | @Tag(\"system\")~    @Test | needs one part",
                "storage/LogTest.java | @Tag(\"system\")~@Tag(\"part:teir\")~    @Test | needs one part",
                "storage/LogTest.java | @EnabledIfSystemProperty(named = \"never\")~    @Test | needs never"
            })
    void findsATestThatWouldNotRun(String path, String source, String problem) {
        Map<String, String> sources = Map.of(
                "multi-node-tests/Faults.java", "abstract class Faults {\n    @Test", path, source.replace('~', '\n'));

        assertThat(new TestLayers(guide, makefile, sources).problems())
                .anySatisfy(line -> assertThat(line).startsWith(path).contains(problem));
    }
}
