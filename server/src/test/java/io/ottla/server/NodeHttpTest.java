package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.server.address.HostAndPort;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeHttpTest {
    @Test
    void nodesDoNotCallEachOtherAtASharedAdvertisedHost() {
        HostAndPort bound = new HostAndPort("0.0.0.0", 8080);
        assertThat(NodeHttp.peerUrl(BrokerSettings.defaults(), bound, "node-2", "balancer"))
                .isEqualTo("http://node-2:8080");
        assertThat(NodeHttp.peerUrl(
                        BrokerSettings.of(Map.of("ottla.http.advertised.url", "http://mapped:1/")),
                        bound,
                        "node-2",
                        "balancer"))
                .isEqualTo("http://mapped:1");
    }
}
