package io.ottla.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.Listener;
import io.ottla.server.address.HostAndPort;
import java.util.Map;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;

class ListenerOverrideTest {
    private static final String MAP = "listener.security.protocol.map";

    @Test
    void looksOnlyAtListenersInUse() {
        assertThat(ListenerOverride.anySecured(Map.of("listeners", "sasl_ssl://:1")))
                .isTrue();
        assertThat(ListenerOverride.anySecured(Map.of("listeners", "A://:1", MAP, "B:PLAINTEXT, A:SSL")))
                .isTrue();
        assertThat(ListenerOverride.anySecured(Map.of("listeners", "B://:1", MAP, "B:PLAINTEXT, A:SSL")))
                .isFalse();
        assertThat(ListenerOverride.anySecured(Map.of())).isFalse();
    }

    @Test
    void movesOneListenerAndKeepsItsProtocol() {
        Listener ssl = new Listener("SSL", "", 1, SecurityProtocol.SSL);

        assertThat(ListenerOverride.move("ssl://:1, SASL_SSL://:2", ssl, new HostAndPort("::1", 3)))
                .isEqualTo("SSL://[::1]:3,SASL_SSL://:2");
    }
}
