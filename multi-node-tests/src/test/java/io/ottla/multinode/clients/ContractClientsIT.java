package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** librdkafka and KafkaJS write to topics with a contract, while they register schemas and their leader is killed. */
@Tag("faults")
@Tag("part:http")
class ContractClientsIT {
    private static final List<String> TOPICS = List.of("librdkafka", "kafkajs");
    private static final int OUTCOMES = 40;

    @RegisterExtension
    static final ClusterExtension NODES = ClusterExtension.of(3);

    @TempDir
    Path folder;

    @Test
    void goodRecordsPassAndBadOnesAreRefusedThroughAFailover() throws Exception {
        ClusterOfProcesses cluster = NODES.cluster();
        Map<String, String> contract =
                Map.of("confluent.value.schema.validation", "true", "ottla.schema.validation.content", "true");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(TOPICS.stream()
                            .map(name -> new NewTopic(name, Map.of(0, List.of(2, 1, 3))).configs(contract))
                            .toList())
                    .all()
                    .get();
        }
        String url = "http://" + cluster.node(3).addresses().http();
        String stop = folder.resolve("stop").toString();
        List<Process> clients = new ArrayList<>();
        try {
            clients.add(Clients.confluentPythonWithSchemas(
                            "confluent_contracts.py", cluster.bootstrap(), url, "librdkafka", stop)
                    .startLogging(folder.resolve("librdkafka")));
            clients.add(Clients.javaScript("kafkajs-contracts.js", cluster.bootstrap(), url, "kafkajs", stop)
                    .startLogging(folder.resolve("kafkajs")));
            awaitMoreOutcomes();
            cluster.node(2).kill9();
            awaitMoreOutcomes();
            Files.createFile(Path.of(stop));
            for (Process client : clients) {
                assertThat(client.waitFor(1, TimeUnit.MINUTES)).isTrue();
                assertThat(client.exitValue()).isZero();
            }
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
        for (String topic : TOPICS) {
            assertThat(outcomes(topic)).as(topic).containsOnly("good 0", "bad 87");
        }
    }

    private void awaitMoreOutcomes() throws IOException {
        for (String topic : TOPICS) {
            int wanted = outcomes(topic).size() + OUTCOMES;
            await().atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> assertThat(outcomes(topic))
                            .as(Files.readString(folder.resolve(topic)))
                            .hasSizeGreaterThan(wanted));
        }
    }

    private List<String> outcomes(String topic) throws IOException {
        return Files.readAllLines(folder.resolve(topic)).stream()
                .filter(line -> line.matches("(good|bad) .*"))
                .toList();
    }
}
