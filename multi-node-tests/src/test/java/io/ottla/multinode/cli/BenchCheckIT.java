package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict of {@code make bench} on the published tables, with one ratio changed. It measures nothing. */
class BenchCheckIT {
    private static final Path CHECKOUT = Build.launcher().getParent();
    private static final Path PAGE = CHECKOUT.resolve("docs/performance.md");
    private static final int RATIO_COLUMN = 5;

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({
        "cold, start | roundtrip_ms, 1.21, 1.19",
        "warm, produce-1KiB | broker_cpu_s_per_GB, 1.21, 1.19",
        "warm, produce-100B | records_per_s, 0.83, 0.84",
        "warm, fetch | broker_cpu_s_per_GB, 1.21, 0.5",
        "warm, end-to-end | p50_ms, 1.21, 1.19",
        "warm3, replicate-1KiB | records_per_s, 0.83, 2"
    })
    void failsOnlyForAPathThatIsSlowerByAFifth(String part, String row, double slower, double tolerated)
            throws IOException {
        ClientProcess.Result failed = check(part, row, slower);
        assertThat(failed.exitCode()).as(failed.story()).isOne();
        assertThat(failed.out().lines()).singleElement().asString().contains(row.replace(" | ", " "));

        ClientProcess.Result passed = check(part, row, tolerated);
        assertThat(passed.exitCode()).as(passed.story()).isZero();
    }

    private ClientProcess.Result check(String part, String row, double factor) throws IOException {
        List<String> page = Files.readAllLines(PAGE);
        List<String> table = new ArrayList<>(
                page.subList(page.indexOf("<!-- begin " + part + " -->"), page.indexOf("<!-- end " + part + " -->")));
        table.replaceAll(line -> line.startsWith("| " + row + " |") ? withRatioTimes(line, factor) : line);
        Path measured = Files.write(dir.resolve("measured.md"), table);
        String script = CHECKOUT.resolve("benchmarks/kit/regressions.awk").toString();
        return ClientProcess.command("awk", "-v", "part=" + part, "-f", script, PAGE.toString(), measured.toString())
                .environment("LC_ALL", "C")
                .run();
    }

    private static String withRatioTimes(String line, double factor) {
        String[] columns = line.split("\\|", -1);
        columns[RATIO_COLUMN] = " " + Double.parseDouble(columns[RATIO_COLUMN].strip()) * factor + " ";
        return String.join("|", columns);
    }
}
