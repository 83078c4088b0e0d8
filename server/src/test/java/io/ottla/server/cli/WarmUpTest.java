package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.address.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher waits for the warm-up, so the warm-up must end. */
@Timeout(120)
class WarmUpTest {
    @Test
    void aClusterWhosePortWasTakenStartsOnOtherPorts(@TempDir Path dir) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket taken = listen();
                WarmCluster cluster = WarmCluster.start(
                        dir, () -> attempts.incrementAndGet() == 1 ? with(taken, 1) : WarmCluster.freeAddresses());
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            assertThat(attempts).hasValueGreaterThan(1);
            assertThat(admin.describeCluster().nodes().get()).isNotEmpty();
        }
    }

    @Test
    void aClusterThatCannotStartNamesTheTakenPort(@TempDir Path dir) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket taken = listen()) {
            assertThatThrownBy(() -> WarmCluster.start(dir, () -> with(taken, attempts.incrementAndGet() % 2)))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining(Integer.toString(taken.getLocalPort()));
        }
        assertThat(attempts).hasValue(WarmCluster.ATTEMPTS_MAX);
    }

    @Test
    void aWarmUpThatStandsStillIsEndedAndCleansUp() {
        AtomicBoolean cleanedUp = new AtomicBoolean();

        assertThatThrownBy(() -> WarmArchiveCommand.within(Duration.ofSeconds(2), () -> {
                    try {
                        new CountDownLatch(1).await();
                        return true;
                    } finally {
                        cleanedUp.set(true);
                    }
                }))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("the warm-up did not end within 2 s");

        assertThat(cleanedUp).isTrue();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    /** Two addresses, of which the one at the index is taken. */
    private static List<HostAndPort> with(ServerSocket taken, int index) {
        List<HostAndPort> addresses = new ArrayList<>(WarmCluster.freeAddresses());
        addresses.set(index, new HostAndPort("127.0.0.1", taken.getLocalPort()));
        return addresses;
    }
}
