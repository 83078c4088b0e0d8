package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketProbeTest {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    @ParameterizedTest
    @ValueSource(strings = {"Connection refused", "Verbindungsaufbau abgelehnt", "Connexion refusée", "接続を拒否されました"})
    void aRefusalIsRecognisedInEveryLanguage(String message) {
        assertThat(SocketProbe.isRefusal(new ConnectException(message), AT_ONCE))
                .isTrue();
    }

    @Test
    void aHostThatDoesNotAnswerIsNoRefusal() {
        assertThat(SocketProbe.isRefusal(new ConnectException("Connection timed out"), Duration.ofSeconds(127)))
                .isFalse();
        assertThat(SocketProbe.isRefusal(new SocketTimeoutException(), AT_ONCE)).isFalse();
        assertThat(SocketProbe.isRefusal(new NoRouteToHostException(), AT_ONCE)).isFalse();
    }

    @Test
    void aPortIsGoneOnceItIsClosed() throws IOException {
        try (SocketProbe probe = new SocketProbe()) {
            NodeAddress address;
            try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                address = new NodeAddress("127.0.0.1", port.getLocalPort());
                assertThat(probe.gone(address).toCompletableFuture().join()).isFalse();
            }
            assertThat(probe.gone(address).toCompletableFuture().join()).isTrue();
        }
    }
}
