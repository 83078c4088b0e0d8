package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusedClientsTest {
    private final RefusedClients clients = new RefusedClients();

    @Test
    void aClientThatKeepsComingBackIsLostOnce() {
        assertThat(isLost("billing", 0)).isFalse();
        assertThat(isLost("billing", 50)).isFalse();
        assertThat(isLost("billing", RefusedClients.TOLERATED_MS - 1)).isFalse();
        assertThat(isLost("shipping", RefusedClients.TOLERATED_MS)).isFalse();

        assertThat(isLost("billing", RefusedClients.TOLERATED_MS)).isTrue();
        assertThat(isLost("billing", RefusedClients.TOLERATED_MS)).isFalse();
    }

    @Test
    void singleRefusalsDoNotAddUp() {
        assertThat(isLost("billing", 0)).isFalse();
        assertThat(isLost("billing", RefusedClients.TOLERATED_MS)).isFalse();
        assertThat(isLost("billing", RefusedClients.TOLERATED_MS + RefusedClients.FORGOTTEN_MS + 1))
                .isFalse();
    }

    @Test
    void theClientThatWasRefusedLongestAgoIsForgotten() {
        IntStream.range(0, 2 * (RefusedClients.REMEMBERED + 1)).forEach(refusal -> isLost("client-" + refusal / 2, 0));

        assertThat(isLost("client-1", RefusedClients.TOLERATED_MS)).isTrue();
        assertThat(isLost("client-0", RefusedClients.TOLERATED_MS)).isFalse();
    }

    private boolean isLost(String clientId, long nowMs) {
        return clients.isLost(InetAddress.getLoopbackAddress(), clientId, nowMs);
    }
}
