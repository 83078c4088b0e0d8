package io.ottla.server.cli.options;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.UsageError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Checks that a bootstrap address accepts connections. Kafka's clients would retry for many seconds and report only a
 * timeout.
 */
final class BrokerProbe {
    private static final int CONNECT_TIMEOUT_MS = 3_000;

    private BrokerProbe() {}

    /** Returns if one of the addresses accepts connections of a client with these settings. */
    static void requireListener(String bootstrap, Map<String, String> settings) {
        List<String> mismatches = new ArrayList<>();
        for (HostAndPort address : addresses(bootstrap)) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MS);
                Optional<String> mismatch = SecurityProbe.findMismatch(socket, address, settings);
                if (mismatch.isEmpty()) {
                    return;
                }
                mismatches.add("the broker at " + address + " " + mismatch.get());
            } catch (IOException e) {
                LoggerFactory.getLogger(BrokerProbe.class).debug("cannot connect to {}", address, e);
            }
        }
        throw new CommandFailure(mismatches.isEmpty() ? FailureMessages.noBroker(bootstrap) : mismatches.get(0));
    }

    /** Whether all these brokers are reached by loopback, so that this machine's HTTP port can be taken for theirs. */
    static boolean isLoopback(String bootstrap) {
        return Stream.of(bootstrap.split(",", -1))
                .filter(text -> !text.isBlank())
                .allMatch(text -> {
                    try {
                        InetAddress address = InetAddress.getByName(
                                HostAndPort.parse(text.strip()).host());
                        return address.isLoopbackAddress() || address.isAnyLocalAddress();
                    } catch (UnknownHostException | IllegalArgumentException unknown) {
                        return false;
                    }
                });
    }

    private static List<HostAndPort> addresses(String bootstrap) {
        List<HostAndPort> addresses = new ArrayList<>();
        for (String text : bootstrap.split(",", -1)) {
            try {
                addresses.add(HostAndPort.parse(text.strip()));
            } catch (IllegalArgumentException e) {
                throw new UsageError("--bootstrap or bootstrap.servers: " + e.getMessage(), e);
            }
        }
        return addresses;
    }
}
