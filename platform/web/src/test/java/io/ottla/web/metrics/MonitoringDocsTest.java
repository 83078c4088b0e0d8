package io.ottla.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The monitoring page and the alert rules match what a scrape shows. */
class MonitoringDocsTest {
    private static final Path PAGE = Path.of("../../docs/monitoring.md");
    private static final Path ALERTS = Path.of("../../docs/alerts.yml");

    private final List<String> names = NodeMetrics.registry(FixedStats.ofActiveController(1), SeriesLimits.defaults())
            .scrape()
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split("[{ ]")[0])
            .distinct()
            .toList();

    @Test
    void everyMetricOfTheAlertRulesExists() throws IOException {
        List<String> all = new ArrayList<>(names);
        all.add(CertificateFamilies.expiry(Map.of()).getMetadata().getName());
        // The tests of Connect and Mirror scrape these.
        all.addAll(List.of("ottla_connect_stalled_seconds", "ottla_mirror_stalled_seconds"));

        assertThat(find("\\b((?:kafka|ottla|jvm|process)_\\w+)", ALERTS))
                .isNotEmpty()
                .isSubsetOf(all);
    }

    @Test
    void everyRenamingRuleMatchesAMetric() throws IOException {
        List<String> rules = find("\\[__name__]\\s+regex: '(.+)'", PAGE);

        assertThat(rules).isNotEmpty();
        for (String rule : rules) {
            assertThat(names).as(rule).anyMatch(name -> name.matches(rule));
        }
    }

    @Test
    void theTablesListExactlyTheKafkaMetrics() throws IOException {
        List<String> listed = find("(?m)^\\| `(kafka_[^`]+)`", PAGE).stream()
                .flatMap(MonitoringDocsTest::expand)
                .toList();

        assertThat(listed)
                .hasSameElementsAs(
                        names.stream().filter(name -> name.startsWith("kafka_")).toList());
    }

    /** Expands one pair of braces as a shell does. */
    private static Stream<String> expand(String name) {
        String[] parts = name.split("[{}]", -1);
        return parts.length == 1
                ? Stream.of(name)
                : Arrays.stream(parts[1].split(",", -1)).map(middle -> parts[0] + middle + parts[2]);
    }

    private static List<String> find(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
