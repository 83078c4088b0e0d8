package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class IgnoredSettingsTest {

    @Test
    void namesOnlySettingsWithoutEffect() {
        assertThat(IgnoredSettings.among(
                        Set.of(
                                "client.id",
                                "producer.client.id",
                                "client.tag.zone",
                                "task.assignor.class",
                                "default.dsl.store",
                                "cache.max.bytes.buffering",
                                "statestore.cache.max.bytes"),
                        false))
                .containsExactly("cache.max.bytes.buffering", "producer.client.id");
    }

    @Test
    void assignmentSettingsNeedAnAssignorThatFollowsThem() {
        String strategy = "rack.aware.assignment.strategy";
        assertThat(IgnoredSettings.among(Set.of(strategy), false)).containsExactly(strategy);
        assertThat(IgnoredSettings.among(Set.of(strategy, "task.assignor.class"), false))
                .isEmpty();
        assertThat(IgnoredSettings.among(Set.of(strategy, "task.assignor.class"), true))
                .hasSize(2);
    }
}
