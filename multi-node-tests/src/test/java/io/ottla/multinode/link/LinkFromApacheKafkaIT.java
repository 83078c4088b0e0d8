package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import io.ottla.multinode.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache Kafka as the source, and real clients that change over in the middle of a topic. */
@Tag("system")
@Tag("part:mirror")
class LinkFromApacheKafkaIT {
    private static final String RELAY = "../../benchmarks/src/main/java/io/ottla/benchmarks/mirror/Relay.java";
    private static final String PASSWORD = "test-password";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @RegisterExtension
    static final NodeExtension HERE = NodeExtension.with(settings -> settings.with("config.providers", "env")
            .with("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider")
            .withEnvironment("SOURCE_PASSWORD", PASSWORD));

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void copiesAHistoryOverSaslSslThroughAKillAndWrongCredentials() throws IOException {
        Path store = keyStore();
        String secured = FreePorts.addresses(1).get(0);
        String plain = ApacheKafka.start(peers, "secured-kafka", usual -> {
            Map<String, String> all = new HashMap<>(usual);
            all.merge("listeners", ",SASL_SSL://" + secured, String::concat);
            all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
            all.put("sasl.enabled.mechanisms", "PLAIN");
            all.put("listener.name.sasl_ssl.plain.sasl.jaas.config", LOGIN + "user_link=\"" + PASSWORD + "\";");
            all.put("ssl.keystore.location", store.toString());
            all.put("ssl.keystore.password", PASSWORD);
            return all;
        });
        String file = Files.write(
                        store.resolveSibling("source.properties"),
                        List.of(
                                "security.protocol=SASL_SSL",
                                "sasl.mechanism=PLAIN",
                                login("${env:SOURCE_PASSWORD}"),
                                "ssl.truststore.location=" + store,
                                "ssl.truststore.password=" + PASSWORD))
                .toString();
        try (Workload workload = Workload.single(plain, "secured", 3)) {
            Operator operator = Operator.link(HERE.process(), "secured", secured, "--source-config", file);
            workload.awaitProgress(2_000);
            HERE.process().kill9();
            HERE.process().restart();
            operator.command("alter", "--set", login("expired")).output();
            operator.awaitStatus("cannot log in");
            operator.command("alter", "--source-config", file).output();
            operator.finish(workload, Optional.empty());
            assertThat(operator.command("describe", "--json").output()
                            + HERE.process().log())
                    .doesNotContain(PASSWORD);
        }
    }

    @Test
    @Tag("long")
    void copiesAHistoryOverARoundTripOf200Ms() {
        List<String> addresses = FreePorts.addresses(2);
        String far = addresses.get(0);
        String behindRelay = addresses.get(1);
        peers.startSource(
                peers.folder("relay"),
                "kafka-server",
                RELAY,
                far.split(":")[1],
                behindRelay.split(":")[1],
                "200");
        String near = ApacheKafka.start(peers, "distant-kafka", usual -> {
            Map<String, String> all = new HashMap<>(usual);
            all.put("advertised.listeners", usual.get("listeners") + ",FAR://" + far);
            all.merge("listeners", ",FAR://" + behindRelay, String::concat);
            all.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT");
            return all;
        });
        try (Workload workload = Workload.single(near, "distant", 3)) {
            Operator.link(HERE.process(), "distant", far).finish(workload, Optional.empty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "librdkafka", "kafkajs"})
    @Tag("long")
    void aClientOnlyChangesItsBootstrapServers(String client) {
        String source = ApacheKafka.start(peers, "kafka-" + client);
        JavaClients.createTopic(source, client, 1, Map.of());
        Operator operator = Operator.link(HERE.process(), client, source);
        List<String> read = new ArrayList<>(work(client, source, 0, 37));
        operator.promote();
        read.addAll(work(client, HERE.bootstrap(), 100, 163));
        assertThat(read)
                .isEqualTo(IntStream.range(0, 200)
                        .mapToObj(number -> number + ":" + number)
                        .toList());
    }

    /** Writes 100 numbers idempotently, then reads and commits so many records in a group. Returns them as OFFSET:VALUE. */
    private static List<String> work(String client, String bootstrap, int first, int count) {
        String[] arguments = {bootstrap, client, String.valueOf(first), String.valueOf(count)};
        return switch (client) {
            case "librdkafka" ->
                Clients.confluentPython("confluent_changeover.py", arguments)
                        .output()
                        .lines()
                        .toList();
            case "kafkajs" ->
                Clients.javaScript("kafkajs-changeover.js", arguments)
                        .output()
                        .lines()
                        .toList();
            default -> workInJava(bootstrap, client, first, count);
        };
    }

    private static List<String> workInJava(String bootstrap, String topic, int first, int count) {
        List<String> read = new ArrayList<>();
        try (var producer = JavaClients.producer(bootstrap, Map.of());
                var consumer = JavaClients.consumer(bootstrap, Map.of("group.id", topic, "max.poll.records", 1))) {
            IntStream.range(first, first + 100)
                    .forEach(number ->
                            JavaClients.get(producer.send(new ProducerRecord<>(topic, String.valueOf(number)))));
            consumer.subscribe(List.of(topic));
            Awaitility.await()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(record -> read.add(record.offset() + ":" + record.value()));
                        return read.size() == count;
                    });
            consumer.commitSync();
        }
        return read;
    }

    private static String login(String password) {
        return "sasl.jaas.config=" + LOGIN + "username=\"link\" password=\"" + password + "\";";
    }

    private Path keyStore() {
        Path store = peers.folder("keys").resolve("source.p12").toAbsolutePath();
        ClientProcess.command(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=source",
                        "-ext",
                        "SAN=ip:127.0.0.1,dns:localhost",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        PASSWORD)
                .output();
        return store;
    }
}
