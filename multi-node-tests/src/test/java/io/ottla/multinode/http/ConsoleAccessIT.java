package io.ottla.multinode.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.Chromium;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeSettings;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Signs in to the console through an issuer in Chromium, and then manages access and a transaction. The script holds the checks. */
@Tag("long")
@Tag("part:http")
class ConsoleAccessIT {
    @Test
    void signsInThroughAnIssuerAndManagesAccess() throws Exception {
        String chromium = Chromium.require();
        try (LoopbackIssuer issuer = new LoopbackIssuer();
                ClusterOfProcesses cluster = ClusterOfProcesses.start(1, settings(issuer));
                Producer<String, String> producer = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "transactional.id",
                                "till",
                                "transaction.timeout.ms",
                                600_000),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", "19.99")).get();

            String output = Clients.javaScript(
                            "console/access.js",
                            "http://" + cluster.node(1).addresses().http(),
                            issuer.url())
                    .environment("CHROMIUM", chromium)
                    .environment("SCREENSHOTS", System.getProperty("ottla.console.screenshots", ""))
                    .within(Duration.ofMinutes(5))
                    .output();

            assertThat(output).contains("The tour is complete");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
    }

    private static NodeSettings settings(LoopbackIssuer issuer) {
        return NodeSettings.named("ConsoleAccessIT")
                .with("ottla.http.bearer.jwks.url", issuer.url() + "/keys")
                .with("ottla.http.bearer.jwt.issuer", issuer.url())
                .with("ottla.http.bearer.jwt.audience", LoopbackIssuer.AUDIENCE)
                .with("ottla.http.oidc.client.id", LoopbackIssuer.CLIENT)
                .with("ottla.http.oidc.client.secret", LoopbackIssuer.SECRET)
                .with("ottla.http.oidc.scopes", "profile")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:alice;User:ANONYMOUS")
                .with("auto.create.topics.enable", "true")
                .with("transaction.state.log.num.partitions", "1")
                .with("transaction.state.log.replication.factor", "1")
                .with("transaction.state.log.min.isr", "1");
    }
}
