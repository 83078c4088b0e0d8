package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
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
    void loopbackNeedsNoLogin() {
        assertThat(exposure(options(LOOPBACK, LOOPBACK, Map.of())).refusal(true))
                .isEmpty();
    }

    @Test
    void refusesEachOpenPortAndNamesBothWaysOn() {
        assertThat(exposure(options(EVERYWHERE, EVERYWHERE, Map.of()))
                        .refusal(false)
                        .orElseThrow())
                .contains("the Kafka port 0.0.0.0:1", "the HTTP port 0.0.0.0:1", "--secure FILE", "--insecure");
    }

    @Test
    void aNamedListenerIsTheWordForThatListenerAlone() {
        for (String listeners : List.of("PLAINTEXT://:9092", "SSL://:9092")) {
            Map<String, String> named = Map.of("listeners", listeners);

            assertThat(exposure(options(EVERYWHERE, LOOPBACK, named)).refusal(false))
                    .isEmpty();
            assertThat(exposure(options(EVERYWHERE, EVERYWHERE, named))
                            .refusal(false)
                            .orElseThrow())
                    .contains("the HTTP port")
                    .doesNotContain("Kafka port");
        }
    }

    @Test
    void aNodeWithLoginsAndNoCertificateAdmitsNoNode() {
        for (Map<String, String> logins : List.of(
                Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:1"), Map.of("ottla.http.basic.users.file", "u"))) {
            Exposure alone = exposure(options(LOOPBACK, LOOPBACK, logins));

            assertThat(alone.closesClusterPort()).isTrue();
            assertThat(alone.refusal(false)).isEmpty();
            assertThat(alone.refusal(true).orElseThrow()).contains("anybody could join", "--secure", "--insecure");
            for (String way : List.of("ottla.insecure.accepted", "ottla.cluster.certificates")) {
                Map<String, String> more = new HashMap<>(logins);
                more.put(way, "true");
                Exposure member = exposure(options(LOOPBACK, LOOPBACK, more));

                assertThat(member.closesClusterPort()).isFalse();
                assertThat(member.refusal(true)).isEmpty();
            }
        }
    }

    @Test
    void theClusterKeyLeavesNoListenerHalfSecured() {
        Map<String, String> key = Map.of("ottla.cluster.key.file", "cluster.key");
        assertThat(exposure(options(EVERYWHERE, EVERYWHERE, key)).refusal(true)).isEmpty();

        for (String weaker : List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT")) {
            Map<String, String> settings = new HashMap<>(key);
            settings.put("listeners", "SASL_SSL://:1," + weaker + "://127.0.0.1:2");

            assertThat(exposure(options(LOOPBACK, LOOPBACK, settings))
                            .refusal(true)
                            .orElseThrow())
                    .contains("the listener " + weaker);
        }
    }

    @Test
    void trustsAKafkaPortThatAuthenticates() {
        assertThat(openBeside(SecurityProtocol.SASL_SSL, Map.of())).isEmpty();
        assertThat(openBeside(SecurityProtocol.SASL_PLAINTEXT, Map.of())).isEmpty();
        assertThat(openBeside(SecurityProtocol.SSL, Map.of("ssl.client.auth", "required")))
                .isEmpty();
    }

    @Test
    void isNotSilencedByKafkaSettingsThatThePortDoesNotUse() {
        assertThat(openBeside(SecurityProtocol.SSL, Map.of())).hasSize(1);
        assertThat(openBeside(SecurityProtocol.PLAINTEXT, Map.of("ssl.client.auth", "required")))
                .hasSize(1);
        // As Kafka's own server.properties has it.
        Map<String, String> stock = Map.of(
                "listeners",
                "PLAINTEXT://:9092",
                "listener.security.protocol.map",
                "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL");
        assertThat(openPorts(options(EVERYWHERE, LOOPBACK, stock)))
                .singleElement()
                .asString()
                .contains("the Kafka port 0.0.0.0:9092");
    }

    @Test
    void looksAtEveryListener() {
        Map<String, String> settings = Map.of(
                "listeners",
                "INSIDE://127.0.0.1:9092,OUTSIDE://0.0.0.0:9093",
                "listener.security.protocol.map",
                "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT");

        assertThat(openPorts(options(LOOPBACK, LOOPBACK, settings)))
                .singleElement()
                .asString()
                .contains("0.0.0.0:9093");
    }

    @Test
    void refusesAnOpenPortForOtherNodes() {
        NodeOptions options = new NodeOptions(
                NodeOptions.Mode.START, Path.of("data"), LOOPBACK, LOOPBACK, EVERYWHERE, JoinOptions.ALONE, Map.of());

        assertThat(exposure(options).refusal(false).orElseThrow()).contains("the cluster port 0.0.0.0:1");
    }

    private static List<String> openBeside(SecurityProtocol protocol, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("listeners", protocol + "://:9092");
        all.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        return openPorts(options(EVERYWHERE, LOOPBACK, all));
    }

    private static List<String> openPorts(NodeOptions options) {
        return exposure(options).openPorts();
    }

    private static Exposure exposure(NodeOptions options) {
        return new Exposure(options, NodeSettings.of(options).broker());
    }

    @Test
    void readsTheListenersOwnClientAuthentication() {
        assertThat(openBeside(
                        SecurityProtocol.SSL,
                        Map.of("ssl.client.auth", "required", "listener.name.ssl.ssl.client.auth", "none")))
                .hasSize(1);
    }

    @Test
    void anAcceptedRiskShowsOnlyInTheMetric() {
        Exposure accepted = exposure(options(EVERYWHERE, EVERYWHERE, Map.of("ottla.insecure.accepted", "true")));

        assertThat(accepted.refusal(true)).isEmpty();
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
                .allSatisfy(settings -> assertThat(openPorts(options(LOOPBACK, EVERYWHERE, settings)))
                        .isEmpty());
    }

    @Test
    void isNotSilencedByTlsThatAsksNobodyOrIsNotSpoken() {
        List<Map<String, String>> open = List.of(
                Map.of("ottla.http.ssl.keystore.location", "store"),
                Map.of("ottla.http.ssl.keystore.location", "store", "ottla.http.ssl.client.auth", "requested"),
                Map.of("ottla.http.ssl.client.auth", "required"));

        assertThat(open)
                .allSatisfy(settings -> assertThat(openPorts(options(LOOPBACK, EVERYWHERE, settings)))
                        .singleElement()
                        .asString()
                        .contains("the HTTP port"));
    }

    private static NodeOptions options(HostAndPort kafka, HostAndPort http, Map<String, String> settings) {
        return new NodeOptions(
                NodeOptions.Mode.START, Path.of("data"), kafka, http, LOOPBACK, JoinOptions.ALONE, settings);
    }
}
