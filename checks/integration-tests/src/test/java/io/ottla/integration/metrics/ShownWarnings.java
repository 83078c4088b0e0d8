package io.ottla.integration.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.integration.rest.RestClient;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The warnings of one node, as its readiness answer and its metrics show them. */
public record ShownWarnings(OttlaCluster cluster, int node) {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    RestClient http() {
        return new RestClient(cluster.httpUrl(node));
    }

    ClusterScrape scrape() {
        return new ClusterScrape(http().get("/metrics").raw().body().lines().toList());
    }

    /** Waits until the node is ready and shows this warning in both places. */
    public void awaitRaised(String kind, String subject, String reason) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(details(kind)).anySatisfy(detail -> {
                assertThat(detail.path("subject").asText()).isEqualTo(subject);
                assertThat(detail.path("reason").asText()).contains(reason);
                assertThat(Instant.parse(detail.path("since").asText())).isBefore(Instant.now());
            });
            assertThat(scrape().sum("ottla_warnings", "kind=" + kind)).isPositive();
        });
    }

    /** Waits until the node is ready and shows no warning in either place. */
    public void awaitNone() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            JsonNode ready = ready();
            assertThat(ready.findValuesAsText("name")).as("%s", ready).doesNotContain("warnings");
            assertThat(scrape().values("ottla_warnings")).isNotEmpty().containsOnly(0L);
        });
    }

    JsonNode ready() {
        RestClient.Answer answer = http().get("/health/ready");
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json();
    }

    private List<JsonNode> details(String kind) {
        List<JsonNode> details = new ArrayList<>();
        ready().findPath("details").forEach(details::add);
        details.removeIf(detail -> !detail.path("kind").asText().equals(kind));
        return details;
    }
}
