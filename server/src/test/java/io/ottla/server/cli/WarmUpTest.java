package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.Node;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher waits for the warm-up, so the warm-up must end. */
@Tag("nodes")
@Tag("part:cli")
@Timeout(120)
class WarmUpTest {
    @Test
    void aClusterWhosePortWasTakenStartsOnOtherPorts(@TempDir Path dir) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket taken = listen();
                WarmCluster cluster = WarmCluster.start(
                        dir,
                        () -> attempts.incrementAndGet() == 1 ? with(taken, 1) : WarmCluster.freeAddresses(),
                        Node::start);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            assertThat(attempts).hasValueGreaterThan(1);
            assertThat(admin.describeCluster().nodes().get()).isNotEmpty();
        }
    }

    @Test
    void aClusterThatCannotStartNamesTheTakenPort(@TempDir Path dir) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket taken = listen()) {
            assertThatThrownBy(() ->
                            WarmCluster.start(dir, () -> with(taken, attempts.incrementAndGet() % 2), Node::start))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining(Integer.toString(taken.getLocalPort()));
        }
        assertThat(attempts).hasValue(WarmCluster.ATTEMPTS_MAX);
    }

    @Test
    void aClusterStartThatStandsStillHasEndedWhenTheLimitIsReported(@TempDir Path dir) {
        AtomicInteger endedStarts = new AtomicInteger();
        AtomicBoolean cleanedUp = new AtomicBoolean();
        WarmArchiveCommand.Work standsStill = () -> {
            try {
                WarmCluster.start(dir, WarmCluster::freeAddresses, options -> neverStart(endedStarts))
                        .close();
            } finally {
                // The process exits after the report, so the report must wait for a clean-up that takes time.
                writeAndDeleteFiles(dir);
                cleanedUp.set(true);
            }
        };

        assertThatThrownBy(() -> WarmArchiveCommand.within(
                        Duration.ofSeconds(2), 1, new AtomicInteger()::incrementAndGet, standsStill))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("the warm-up did not end within 2 s");

        assertThat(cleanedUp).isTrue();
        assertThat(endedStarts).hasValue(2);
    }

    @Test
    void aWarmUpWithoutProgressEndsLongBeforeItsLimit() {
        assertThatThrownBy(() ->
                        WarmArchiveCommand.within(Duration.ofSeconds(30), 1, () -> 7, new CountDownLatch(1)::await))
                .hasMessage("the warm-up made no progress for 1 s");
    }

    @Test
    void aFailureIsReportedWithoutItsClass() {
        assertThatThrownBy(() -> WarmArchiveCommand.within(Duration.ofMinutes(1), 60, () -> 0, () -> {
                    throw new CommandFailure("the disk is full");
                }))
                .hasMessage("the warm-up failed: the disk is full");
    }

    @Test
    void aCommandThatFailsIsNamedWithItsMessage() {
        List<List<String>> commands = List.of(List.of("topic", "list", "--no-such-flag"));

        assertThatThrownBy(() -> WarmArchiveCommand.runAll("127.0.0.1:1", commands))
                .isInstanceOf(CommandFailure.class)
                .hasMessageMatching("(?s)'topic list --no-such-flag' said: .*--no-such-flag.*");
    }

    /** Like a node that waits for another: only an interrupt ends it. */
    private static Node neverStart(AtomicInteger ended) {
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
        ended.incrementAndGet();
        throw new IllegalStateException("the start was interrupted");
    }

    private static void writeAndDeleteFiles(Path dir) throws IOException {
        for (int i = 0; i < 2_000; i++) {
            Files.delete(Files.createFile(dir.resolve("file-" + i)));
        }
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
