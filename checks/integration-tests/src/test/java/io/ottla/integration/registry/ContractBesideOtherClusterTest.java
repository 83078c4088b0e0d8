package io.ottla.integration.registry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.integration.SmallClusters;
import io.ottla.parts.ContractCounts;
import io.ottla.schemas.Framing;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The HTTP parts of the leader serve another cluster, in which the same id is a schema of another subject. */
@Tag("nodes")
@Tag("part:http")
class ContractBesideOtherClusterTest {
    @Test
    void theLeaderJudgesByItsOwnClustersRegistryAndLogsTheFirstReason() throws Exception {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        Logger log = (Logger) LoggerFactory.getLogger(ContractCounts.class);
        log.setLevel(Level.WARN);
        log.addAppender(lines);
        lines.start();
        try (OttlaCluster other = SmallClusters.builder().start();
                OttlaCluster own = SmallClusters.builder()
                        .brokers(2)
                        .set(1, "ottla.clients.bootstrap.servers", other.bootstrapServers())
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", own.bootstrapServers()))) {
            int ownId = new RegistryHttp(own.httpUrl(2)).register("orders-value", "\"int\"");
            RegistryHttp foreign = new RegistryHttp(own.httpUrl(1));
            assertThat(foreign.register("another-value", "\"string\"")).isEqualTo(ownId);
            int foreignId = foreign.register("orders-value", "\"long\"");
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1)))
                            .configs(Map.of("confluent.value.schema.validation", "true"))))
                    .all()
                    .get();

            var scheduled = HttpRequest.newBuilder(
                            URI.create(own.httpUrl(1) + "/v3/clusters/" + clusterId(other) + "/topics/later/records"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"delay_ms\":1}"));
            other.createTopic("later", 1);
            try (HttpClient http =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                assertThat(http.send(scheduled.build(), HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("serves another cluster");
            }
            try (RawProducer raw = new RawProducer(own.bootstrapServers(1), "orders").ready()) {
                assertThat(List.of(ownId, foreignId, foreignId))
                        .map(id -> RawProducer.error(raw.produce(RawProducer.values(Framing.withId(id, new byte[1])))))
                        .containsExactly(Errors.NONE, Errors.INVALID_RECORD, Errors.INVALID_RECORD);
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("topic orders has refused records of client 'raw'", "which the registry lacks");
    }

    private static String clusterId(OttlaCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            return admin.describeCluster().clusterId().get();
        }
    }
}
