package io.ottla.mirror.link.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkSettingsTest {
    @Test
    void namesTheTopicsThatMatchAndAreNeverMirrored() {
        Set<String> topics = Set.of("orders", "__consumer_offsets", "__debezium-heartbeat.shop", "__other");

        assertThat(new LinkSettings(Map.of("topics", ".*", "topics.exclude", "__other"))
                        .skippedTopics(topics)
                        .orElseThrow())
                .contains("stay behind: __debezium-heartbeat.shop;");
        assertThat(new LinkSettings(Map.of("topics", "orders,__consumer.*")).skippedTopics(topics))
                .isEmpty();
    }

    @Test
    void selectsSchemasButNoInternalTopicOrArchive() {
        LinkSettings settings = new LinkSettings(Map.of("topics", "orders.*, a{1,2}, __.*"));
        assertThat(List.of("orders", "orders.cut", "aa", "aaa", "_schemas", "__consumer_offsets"))
                .filteredOn(settings::selectsTopic)
                .containsExactly("orders", "aa", "_schemas");
        assertThat(new LinkSettings(Map.of()).selectsTopic("_schemas")).isFalse();
    }

    @Test
    void refusesTypingErrors() {
        assertThatThrownBy(() -> new LinkSettings(Map.of("topics", "*")))
                .hasMessageContaining("not a regular expression");
        assertThatThrownBy(() -> LinkSettings.checkNames(Set.of("receive.buffer.bytes")))
                .hasMessageContaining("unknown link setting");
    }

    @Test
    void keepsAMirrorsContractUnlessAskedToCopyIt() {
        assertThat(new LinkSettings(Map.of()).kept())
                .contains("confluent.value.schema.validation", "ottla.schema.validation.mode");
        assertThat(new LinkSettings(Map.of("contracts.sync.enable", "true")).kept())
                .isEmpty();
    }
}
