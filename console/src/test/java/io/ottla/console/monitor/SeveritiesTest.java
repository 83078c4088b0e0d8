package io.ottla.console.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A problem has one severity, in the console and in the alert rules. */
class SeveritiesTest {
    private static List<MatchResult> rules(String expression) throws IOException {
        return Pattern.compile(
                        "(?s)alert: \\w+\\s+expr: (?:(?!alert:).)*?" + expression + ".*?labels: \\{severity: (\\w+)")
                .matcher(Files.readString(Path.of("../docs/alerts.yml")))
                .results()
                .toList();
    }

    @Test
    void ofWarnings() throws IOException {
        assertThat(rules("ottla_warnings\\{job=\"ottla\",kind=\"(\\w+)\""))
                .hasSizeGreaterThan(15)
                .allSatisfy(rule ->
                        assertThat(rule.group(2)).as(rule.group(1)).isEqualTo(WarningProblems.severity(rule.group(1))));
    }

    @ParameterizedTest
    @CsvSource({
        "queue,ottla_queue_jobs_oldest_age_seconds",
        "dead_letters,ottla_queue_dead_letters",
        "schedule,ottla_scheduled_"
    })
    void ofTroublesThatHaveRulesOfTheirOwn(String kind, String metric) throws IOException {
        assertThat(rules(metric))
                .extracting(rule -> rule.group(1))
                .containsOnly(TroubleProblems.severity(new Trouble(kind, "", "")));
    }
}
