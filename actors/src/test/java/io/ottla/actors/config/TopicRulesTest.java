package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRulesTest {
    @Test
    void nothingIsRefusedByDefault() {
        assertThat(rules().ofNew("any", 100_000, 1, Map.of("retention.ms", "-1")))
                .isEmpty();
    }

    @Test
    void theWholeNameMustMatch() {
        TopicRules rules = rules("names", "shop\\.[a-z]+");

        assertThat(rules.ofNew("shop.orders", 1, 1, Map.of())).isEmpty();
        assertThat(rules.ofNew("shop.orders2", 1, 1, Map.of()))
                .contains("The name shop.orders2 does not match ottla.topic.rules.names=shop\\.[a-z]+.");
        assertThat(rules.ofPartitions("older", 1, 2)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 2, partitions.min=2",
        "2, 2,",
        "4, 3,",
        "5, 3, partitions.max=4",
        "2, 1, replicas.min=2",
        "2, 4, replicas.max=3"
    })
    void boundsAreInclusive(int partitions, int replicas, String broken) {
        TopicRules rules =
                rules("partitions.min", "2", "partitions.max", "4", "replicas.min", "2", "replicas.max", "3");

        assertThat(rules.ofNew("t", partitions, replicas, Map.of()).orElse(""))
                .matches(broken == null ? "" : ".* ottla.topic.rules." + broken + "\\.");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, true",
        "1, 2, true",
        "3, 2, false",
        "2, 1, false",
        "7, 7, true",
        "7, 6, true",
        "6, 7, false",
        "1, 6, false"
    })
    void aTopicOutsideTheBoundsMayStayOrComeCloser(int before, int after, boolean allowed) {
        TopicRules rules = rules("replicas.min", "3", "replicas.max", "5");

        assertThat(rules.ofReplicas("t", before, after).isEmpty()).isEqualTo(allowed);
    }

    @Test
    void retentionCountsWithDefaultsAndCleanupPolicy() {
        TopicRules rules = rules("retention.ms.min", "10", "retention.ms.max", "1000");
        Map<String, String> compacted = Map.of("cleanup.policy", "compact");

        assertThat(rules.ofNew("t", 1, 1, Map.of("retention.ms", "1000"))).isEmpty();
        assertThat(rules.ofNew("t", 1, 1, compacted)).isEmpty();
        assertThat(rules.ofNew("t", 1, 1, Map.of()).orElseThrow()).contains("retention.ms=604800000");
        assertThat(rules.ofNew("t", 1, 1, Map.of("retention.ms", "9")).orElseThrow())
                .contains("retention.ms.min");
        assertThat(rules.ofNew("t", 1, 1, Map.of("retention.ms", "-1")).orElseThrow())
                .contains("no limit", "retention.ms.max");
        assertThat(rules.ofNew("t", 1, 1, Map.of("retention.ms", "50", "cleanup.policy", "")))
                .isPresent();
        assertThat(rules.ofSettings("t", compacted, Map.of("cleanup.policy", "compact,delete")))
                .isPresent();
        assertThat(rules.ofSettings("t", Map.of("retention.ms", "50"), Map.of()))
                .isPresent();
        assertThat(rules.ofSettings("t", Map.of(), Map.of("segment.ms", "5000")))
                .isEmpty();
    }

    @Test
    void aMaximumOfBytesRefusesTheUnlimitedDefault() {
        TopicRules rules = rules("retention.bytes.max", "1000");

        assertThat(rules.ofNew("t", 1, 1, Map.of()).orElseThrow()).contains("retention.bytes.max=1000");
        assertThat(rules.ofNew("t", 1, 1, Map.of("retention.bytes", "1000"))).isEmpty();
    }

    @Test
    void exemptNamesPassEveryRule() {
        TopicRules rules = rules("exempt", ".+-changelog", "names", "x", "partitions.max", "1");

        assertThat(rules.ofNew("app-changelog", 9, 1, Map.of())).isEmpty();
        assertThat(rules.ofPartitions("app-changelog", 9, 10)).isEmpty();
        assertThat(rules.ofPartitions("app-changelog2", 9, 10)).isPresent();
    }

    @Test
    void refusesRulesThatMakeNoSense() {
        assertThatThrownBy(() -> rules("retention.ms.min", "6", "retention.ms.max", "5"))
                .hasMessageContaining("retention.ms.min (6) must not be above");
        assertThatThrownBy(() -> rules("names", "(shop")).hasMessageContaining("not a regular expression");
        assertThatThrownBy(() -> rules("partitions.max", "0")).isInstanceOf(SettingsException.class);
    }

    private static TopicRules rules(String... namesAndValues) {
        Map<String, String> given = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            given.put("ottla.topic.rules." + namesAndValues[i], namesAndValues[i + 1]);
        }
        return new TopicRules(BrokerSettings.of(given));
    }
}
