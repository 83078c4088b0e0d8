package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's Java clients at listeners with TLS and SASL. */
@Tag("nodes")
@Tag("part:security")
class SecuredListenersTest {
    private static final byte[] API_VERSIONS_REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0};
    private static SecuredListeners broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredListeners(folder);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({"AUTO, TLSv1.3", "AUTO, TLSv1.2", "JDK, TLSv1.3"})
    void carriesLargeRecordsOverMutualTls(String listener, String version) throws Exception {
        Map<String, Object> client = broker.mutualTls(listener, "carol");
        client.put("ssl.enabled.protocols", version);
        assertThat(principal(client)).isEqualTo("User:CAROL");
        TopicPartition partition = new TopicPartition(listener + version, 0);
        byte[] value = new byte[900_000];
        new Random(1).nextBytes(value);

        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
                var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, null, value))
                    .get();
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThat(consumer.poll(Duration.ofSeconds(60))
                            .records(partition)
                            .get(0)
                            .value())
                    .isEqualTo(value);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUTO", "JDK"})
    void refusesAClientWithoutCertificate(String listener) {
        assertThatThrownBy(() -> principal(broker.tls(listener))).hasCauseInstanceOf(SslAuthenticationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void checksPasswordsWithoutTellingWhoExists(String mechanism) throws Exception {
        assertThat(principal(broker.password(mechanism, "alice", "right"))).isEqualTo("User:alice");
        assertThat(refusal(broker.password(mechanism, "alice", "wrong")))
                .isEqualTo(refusal(broker.password(mechanism, "nobody", "right")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AUTO", "JDK", "LOGIN"})
    void disconnectsAPlainClientAtATlsPort(String listener) throws Exception {
        try (Socket socket = broker.connect(listener)) {
            socket.getOutputStream().write(API_VERSIONS_REQUEST);
            assertThat(socket.getInputStream().readAllBytes())
                    .as("at most a TLS alert")
                    .hasSizeLessThanOrEqualTo(7);
        }
    }

    @Test
    void disconnectsATlsClientAtAPlainPort() {
        assertThatThrownBy(() -> broker.servedCertificate("PLAINTEXT"))
                .isInstanceOfAny(SSLException.class, SocketException.class);
    }

    @Test
    void checksBearerTokens() throws Exception {
        assertThat(principal(broker.bearer("dave", "kafka"))).isEqualTo("User:dave");
        assertThat(refusal(broker.bearer("dave", "other"))).contains("invalid_token");
    }

    @Test
    void logsInWithADelegationTokenUntilItExpires() throws Exception {
        try (Admin owner = Admin.create(broker.password("PLAIN", "alice", "right"))) {
            DelegationToken token =
                    owner.createDelegationToken().delegationToken().get();
            Map<String, Object> client = broker.password(
                    "SCRAM-SHA-256", token.tokenInfo().tokenId(), token.hmacAsBase64String(), "tokenauth=\"true\"");
            // The login succeeds, but a token must not create tokens.
            soon().untilAsserted(() -> assertThatThrownBy(() -> principal(client))
                    .hasCauseInstanceOf(UnsupportedByAuthenticationException.class));

            owner.expireDelegationToken(token.hmac()).expiryTimestamp().get();
            soon().untilAsserted(() -> refusal(client));
        }
    }

    @Test
    void reauthenticatesAnOpenConnection() {
        try (Admin admin = Admin.create(broker.password("SCRAM-SHA-512", "alice", "right"))) {
            soon().until(() -> {
                admin.listTopics().names().get();
                return admin.metrics().values().stream()
                        .anyMatch(metric -> metric.metricName().name().equals("successful-reauthentication-total")
                                && (Double) metric.metricValue() > 0);
            });
        }
    }

    @Test
    void reloadsCertificatesFromAChangedFileAndADynamicSetting() throws Exception {
        try (SSLSocket auto = broker.connectWithTls("AUTO", broker.mutualTls("AUTO", "carol"));
                SSLSocket jdk = broker.connectWithTls("JDK", broker.mutualTls("JDK", "carol"))) {
            assertServed(auto, jdk);
            Certificate first = broker.servedCertificate("LOGIN");
            Files.write(broker.brokerKey(), Files.readAllBytes(broker.issue("broker")));
            for (String listener : List.of("AUTO", "JDK", "LOGIN")) {
                soon().until(() -> !broker.servedCertificate(listener).equals(first));
            }
            assertServed(auto, jdk);
        }

        String location = "listener.name.login.ssl.keystore.location";
        assertThatThrownBy(() -> set(location, broker.brokerKey() + ".missing"))
                .hasMessageContaining("not a readable file");
        assertThatThrownBy(() -> set(location, broker.issue("other").toString()))
                .hasMessageContaining("ssl.allow.dn.changes");
        Certificate second = broker.servedCertificate("LOGIN");
        set(location, broker.issue("broker").toString());
        soon().until(() -> !broker.servedCertificate("LOGIN").equals(second));
    }

    @Test
    void takesPlainUsersFromADynamicSecret() throws Exception {
        set(SecuredListeners.PLAIN_USERS, SecuredListeners.PLAIN + "user_alice=\"right\" user_erin=\"new\";");

        soon().ignoreExceptions()
                .until(() -> principal(broker.password("PLAIN", "erin", "new")).equals("User:erin"));
    }

    /** Unlike a Kafka client, a socket cannot hide a disconnect by reconnecting. */
    private static void assertServed(Socket... connections) throws IOException {
        for (Socket connection : connections) {
            connection.getOutputStream().write(API_VERSIONS_REQUEST);
            DataInputStream in = new DataInputStream(connection.getInputStream());
            assertThat(in.readNBytes(in.readInt()))
                    .as("correlation id 1 without an error")
                    .startsWith(new byte[] {0, 0, 0, 1, 0, 0});
        }
    }

    /** The owner of a new delegation token shows who the broker takes the client for. */
    private static String principal(Map<String, Object> client) throws Exception {
        try (Admin admin = Admin.create(client)) {
            return admin.createDelegationToken()
                    .delegationToken()
                    .get()
                    .tokenInfo()
                    .ownerAsString();
        }
    }

    private static String refusal(Map<String, Object> client) {
        Throwable failure = catchThrowable(() -> principal(client));
        assertThat(failure).hasCauseInstanceOf(SaslAuthenticationException.class);
        return failure.getMessage();
    }

    private static void set(String name, String value) throws Exception {
        try (Admin admin = Admin.create(broker.password("PLAIN", "alice", "right"))) {
            String id = admin.describeCluster().nodes().get().iterator().next().idString();
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, id), List.of(change)))
                    .all()
                    .get();
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
