package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecuredListenerTest {
    @Test
    void honoursAGivenNumberOfPendingLoginsBeyondTheShareOfTheHeap() {
        BrokerSettings settings = BrokerSettings.of(Map.of("ottla.authentication.max.pending", "1000000"));

        assertThat(SecuredListener.maxPending(settings)).isEqualTo(1_000_000);
    }
}
