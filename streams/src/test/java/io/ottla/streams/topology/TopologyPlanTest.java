package io.ottla.streams.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.testing.LocalHost;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.Test;

class TopologyPlanTest {
    @Test
    void springCloudStreamFindsTheInputsOfAStoreByReflection() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rates", Materialized.as("store"));
        TopologyPlan plan = TopologyPlan.of(builder.build(), LocalHost.config(new Properties()));
        var method = KafkaStreams.class
                .getDeclaredField("topologyMetadata")
                .getType()
                .getMethod("sourceTopicsForStore", String.class);
        assertThat(method.invoke(plan, "store")).isEqualTo(List.of("rates"));
        assertThat(method.invoke(plan, "other")).isEqualTo(List.of());
    }

    @Test
    void aTopicThatTwoPatternsMatchIsRefused() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Pattern.compile("orders-.*"));
        builder.stream(Pattern.compile(".*-eu"));
        TopologyPlan plan = TopologyPlan.of(builder.build(), LocalHost.config(new Properties()));
        plan.requireOneSource("orders-us");
        assertThatThrownBy(() -> plan.requireOneSource("orders-eu"))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("orders-eu");
    }
}
