package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.server.certificates.CertificateAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Certificates, settings and clients for tests of secured clusters. */
final class SecuredSetup {
    static final String USER = "admin";
    static final String PASSWORD = "admin-secret";
    static final Duration LIMIT = Duration.ofSeconds(60);

    final CertificateAuthority authority;
    private final Path root;

    SecuredSetup(Path root) {
        this.root = root;
        this.authority = CertificateAuthority.openOrCreate(root);
    }

    /** A folder with a new certificate for 127.0.0.1. */
    Path issue(String name) {
        authority.issue(root.resolve(name), name, List.of("127.0.0.1"));
        return root.resolve(name);
    }

    /** A node with only a SASL_SSL listener, ACLs and this certificate. */
    static Map<String, String> node(Path certificates) {
        return Map.of(
                "listeners", "SASL_SSL://127.0.0.1:0",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", certificates.resolve("node.pem").toString(),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:" + USER,
                "ottla.cluster.certificates", certificates.toString());
    }

    /** The super user's client settings. */
    Map<String, Object> client(OttlaCluster cluster) {
        return Map.of(
                "bootstrap.servers",
                cluster.listener("SASL_SSL"),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.certificateFile().toString(),
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + USER + "\" password=\""
                        + PASSWORD + "\";");
    }

    /** Creates a topic whose writes need two replicas. */
    static void create(Map<String, Object> client, String topic, Map<Integer, List<Integer>> replicas)
            throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(topic, replicas).configs(Map.of("min.insync.replicas", "2"))))
                    .all()
                    .get();
        }
    }

    /** Writes a value to partitions 0 and 1, with acks=all. */
    static void write(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        for (int partition = 0; partition < 2; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, "key", value)).get();
        }
    }

    static KafkaProducer<String, String> producer(Map<String, Object> client) {
        return new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    /** Awaits exactly these committed values in partitions 0 and 1. */
    static void assertCommitted(Map<String, Object> client, String topic, String... values) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of(
                "isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", "50"));
        List<String> read = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)));
            await().atMost(LIMIT).pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> read.add(each.value()));
                assertThat(read).containsExactlyInAnyOrder(values);
            });
        }
    }
}
