package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("part:http")
class RolesTest {
    @Test
    void aNodeServesOnlyItsRolesAndConnectsAtFirstUse() {
        try (OttlaCluster node =
                OttlaCluster.builder().set("ottla.roles", "broker,http").start()) {
            RestClient http = new RestClient(node.httpUrl());
            assertThat(http.get("/subjects").status()).isEqualTo(404);
            assertThat(http.get("/health/ready").json().findValuesAsText("name"))
                    .containsExactly("broker", "links", "rest");
            assertThat(http.get("/metrics").raw().body()).contains("ottla_part_kafka_clients{part=\"rest\"} 0");
            assertThat(http.get("/topics").status()).isEqualTo(200);
            assertThat(http.get("/metrics").raw().body()).contains("ottla_part_kafka_clients{part=\"rest\"} 1");
        }
    }
}
