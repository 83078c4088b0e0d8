package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.web.health.Health;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;

class ExposureTest {
    private static final HostAndPort LOOPBACK = new HostAndPort("127.0.0.1", 1);
    private static final HostAndPort EVERYWHERE = new HostAndPort("0.0.0.0", 1);

    @Test
    void isSilentAboutLoopback() {
        assertThat(warnings(options(LOOPBACK, LOOPBACK, Map.of()))).isEmpty();
    }

    @Test
    void warnsOfEachOpenPort() {
        assertThat(warnings(options(EVERYWHERE, EVERYWHERE, Map.of())))
                .hasSize(2)
                .allMatch(warning -> warning.contains("0.0.0.0:1 without authentication"));
    }

    @Test
    void trustsAKafkaPortThatAuthenticates() {
        assertThat(kafkaWarnings(SecurityProtocol.SASL_SSL, Map.of())).isEmpty();
        assertThat(kafkaWarnings(SecurityProtocol.SASL_PLAINTEXT, Map.of())).isEmpty();
        assertThat(kafkaWarnings(SecurityProtocol.SSL, Map.of("ssl.client.auth", "required")))
                .isEmpty();
    }

    @Test
    void isNotSilencedByKafkaSettingsThatThePortDoesNotUse() {
        assertThat(kafkaWarnings(SecurityProtocol.SSL, Map.of())).hasSize(1);
        assertThat(kafkaWarnings(SecurityProtocol.PLAINTEXT, Map.of("ssl.client.auth", "required")))
                .hasSize(1);
        // As Kafka's own server.properties has it.
        Map<String, String> stock = Map.of(
                "listeners",
                "PLAINTEXT://:9092",
                "listener.security.protocol.map",
                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL");
        assertThat(warnings(options(EVERYWHERE, LOOPBACK, stock)))
                .singleElement()
                .asString()
                .contains("the Kafka port listens on 0.0.0.0:9092 without authentication");
    }

    @Test
    void looksAtEveryListener() {
        Map<String, String> settings = Map.of(
                "listeners",
                "INSIDE://127.0.0.1:9092,OUTSIDE://0.0.0.0:9093",
                "listener.security.protocol.map",
                "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT");

        assertThat(warnings(options(LOOPBACK, LOOPBACK, settings)))
                .singleElement()
                .asString()
                .contains("0.0.0.0:9093");
    }

    @Test
    void warnsOfThePortForOtherNodes() {
        NodeOptions options = new NodeOptions(
                NodeOptions.Mode.START, Path.of("data"), LOOPBACK, LOOPBACK, EVERYWHERE, JoinOptions.ALONE, Map.of());

        assertThat(warnings(options))
                .singleElement()
                .asString()
                .contains("the Akka port listens on 0.0.0.0:1 without authentication");
    }

    private static List<String> kafkaWarnings(SecurityProtocol protocol, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("listeners", protocol + "://:9092");
        all.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        return warnings(options(EVERYWHERE, LOOPBACK, all));
    }

    private static List<String> warnings(NodeOptions options) {
        return exposure(options).warnings();
    }

    private static Exposure exposure(NodeOptions options) {
        return Exposure.of(options, NodeSettings.of(options).broker());
    }

    @Test
    void readsTheListenersOwnClientAuthentication() {
        assertThat(kafkaWarnings(
                        SecurityProtocol.SSL,
                        Map.of("ssl.client.auth", "required", "listener.name.ssl.ssl.client.auth", "none")))
                .hasSize(1);
    }

    @Test
    void namesThreeWaysOutAndStaysReady() {
        Exposure open = exposure(options(EVERYWHERE, LOOPBACK, Map.of()));

        assertThat(open.box().orElseThrow())
                .contains("0.0.0.0:1", "ottla user add", "ottla cluster certificates", "ottla.insecure.accepted=true");
        assertThat(open.health().orElseThrow().check()).isInstanceOf(Health.Warning.class);
    }

    @Test
    void anAcceptedRiskShowsOnlyInTheMetric() {
        Exposure accepted = exposure(options(EVERYWHERE, EVERYWHERE, Map.of("ottla.insecure.accepted", "true")));

        assertThat(accepted.box()).isEmpty();
        assertThat(accepted.health()).isEmpty();
        GaugeSnapshot gauge = (GaugeSnapshot) accepted.metric().collect().get(0);
        assertThat(gauge.getDataPoints().get(0).getValue()).isEqualTo(2.0);
    }

    @Test
    void trustsAnHttpPortThatAsksForUsersTokensOrCertificates() {
        List<Map<String, String>> guards = List.of(
                Map.of("ottla.http.basic.users.file", "users"),
                Map.of("ottla.http.ssl.keystore.location", "store", "ottla.http.ssl.client.auth", "required "),
                Map.of("ottla.http.bearer.tokens.file", "tokens"),
                Map.of("ottla.http.ssl.keystore.location", "store", "ottla.http.ssl.client.auth", "required"));

        assertThat(guards)
                .allSatisfy(settings -> assertThat(warnings(options(LOOPBACK, EVERYWHERE, settings)))
                        .isEmpty());
    }

    @Test
    void isNotSilencedByTlsThatAsksNobodyOrIsNotSpoken() {
        List<Map<String, String>> open = List.of(
                Map.of("ottla.http.ssl.keystore.location", "store"),
                Map.of("ottla.http.ssl.keystore.location", "store", "ottla.http.ssl.client.auth", "requested"),
                Map.of("ottla.http.ssl.client.auth", "required"));

        assertThat(open)
                .allSatisfy(settings -> assertThat(warnings(options(LOOPBACK, EVERYWHERE, settings)))
                        .singleElement()
                        .asString()
                        .contains("the HTTP port"));
    }

    private static NodeOptions options(HostAndPort kafka, HostAndPort http, Map<String, String> settings) {
        return new NodeOptions(
                NodeOptions.Mode.START, Path.of("data"), kafka, http, LOOPBACK, JoinOptions.ALONE, settings);
    }
}
