package io.ottla.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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

/** The reference pages, the alert rules and the dashboard match what a scrape shows. */
class MonitoringDocsTest {
    private static final Path METRICS_PAGE = Path.of("../../docs/reference/metrics.md");
    private static final Path DASHBOARDS_PAGE = Path.of("../../docs/reference/dashboards.md");
    private static final Path ALERTS = Path.of("../../docs/alerts.yml");
    private static final Path DASHBOARD = Path.of("../../docs/dashboard.json");
    private static final String METRIC = "\\b((?:kafka|ottla|jvm|process)_\\w+)";

    private final List<String> series = Scrapes.lines(FixedStats.ofActiveController(1), Scrapes.WIDE_LIMITS).stream()
            .filter(line -> !line.startsWith("#"))
            .toList();
    private final List<String> names =
            series.stream().map(line -> line.split("[{ ]")[0]).distinct().toList();

    @Test
    void everyMetricOfTheAlertRulesExists() throws IOException {
        assertThat(find(METRIC, ALERTS)).isNotEmpty().isSubsetOf(withThoseOfOtherCollectors());
    }

    @Test
    void everySeriesOfTheDashboardExistsWithItsLabels() throws IOException {
        JsonNode board = new ObjectMapper().readTree(DASHBOARD.toFile());
        List<JsonNode> targets = board.findParents("expr");

        assertThat(targets).hasSizeGreaterThan(20);
        for (JsonNode target : targets) {
            String query = target.get("expr").asText();
            List<String> metrics = find(METRIC, query);
            assertThat(metrics).as(query).isNotEmpty().isSubsetOf(withThoseOfOtherCollectors());
            List<String> labels = new ArrayList<>(find("(\\w+)(?:=~?|!=)\"", query));
            find("by \\((.+?)\\)", query).forEach(list -> labels.addAll(List.of(list.split(", "))));
            labels.addAll(find("\\{\\{(\\w+)}}", target.path("legendFormat").asText()));
            labels.removeAll(List.of("job", "instance"));
            for (String label : labels) {
                assertThat(series)
                        .as("%s in %s", label, query)
                        .anyMatch(line -> line.matches(metrics.get(0) + "\\{(.*,)?" + label + "=.*"));
            }
        }
    }

    private List<String> withThoseOfOtherCollectors() {
        List<String> all = new ArrayList<>(names);
        all.add(CertificateFamilies.expiry(Map.of()).getMetadata().getName());
        // The tests of Connect, Mirror, scheduled records and the balancer scrape these.
        all.addAll(List.of(
                "ottla_problems",
                "ottla_connect_stalled_seconds",
                "ottla_mirror_stalled_seconds",
                "ottla_mirror_left_behind_records",
                "ottla_scheduled_undeliverable_records",
                "ottla_scheduled_late_seconds",
                "ottla_balance_unmet"));
        return all;
    }

    @Test
    void everyRenamingRuleMatchesAMetric() throws IOException {
        List<String> rules = find("\\[__name__]\\s+regex: '(.+)'", DASHBOARDS_PAGE);

        assertThat(rules).isNotEmpty();
        for (String rule : rules) {
            assertThat(names).as(rule).anyMatch(name -> name.matches(rule));
        }
    }

    @Test
    void theTablesListExactlyTheKafkaMetrics() throws IOException {
        List<String> listed = find("(?m)^\\| `(kafka_[^`]+)`", METRICS_PAGE).stream()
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
        return find(regex, Files.readString(file));
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
