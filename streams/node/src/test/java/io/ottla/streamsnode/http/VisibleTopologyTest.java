package io.ottla.streamsnode.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class VisibleTopologyTest {
    @Test
    void theApplicationsPrefixRevealsOnlyItsRepartitionTopics() throws IOException {
        JsonNode topology = new ObjectMapper().readTree("""
                [{"nodes": [{"type": "source", "topics": ["shop-in", "pay-topic"]},
                            {"type": "sink", "topics": ["counts-repartition"]},
                            {"type": "sink", "topics": ["loop"]}]},
                 {"nodes": [{"type": "source", "topics": ["counts-repartition", "loop"]}]}]
                """);

        assertThat(VisibleTopology.of("shop", topology, topic -> topic.startsWith("shop-"))
                        .findValues("topics"))
                .hasToString("[[\"shop-in\"], [\"counts-repartition\"], [], [\"counts-repartition\"]]");
    }
}
