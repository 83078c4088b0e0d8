package io.ottla.server.listeners;

import io.ottla.parts.Part;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Refuses a configuration in which two parts of one node want the same port, or a new node's port is taken. */
public final class PortClaims {
    private static final String ALL_INTERFACES = "0.0.0.0";

    private final List<Claim> claims = new ArrayList<>();

    private record Claim(String owner, HostAndPort address) {}

    private PortClaims() {}

    /** Throws a {@link StartFailure} that names both owners. */
    public static void check(NodeOptions options, NodeSettings settings, List<Part> parts) {
        PortClaims ports = new PortClaims();
        settings.broker()
                .listeners()
                .forEach(listener -> ports.claim(
                        "the Kafka listener " + listener.name() + " (--kafka)",
                        new HostAndPort(listener.isWildcard() ? ALL_INTERFACES : listener.host(), listener.port())));
        InternalListener.of(options, settings.broker())
                .ifPresent(listener ->
                        ports.claim(InternalListener.PORT, new HostAndPort(listener.host(), listener.port())));
        ports.claim("the cluster port (--akka)", options.akka());
        ports.claim("the HTTP port (--http)", options.http());
        settings.conventionalHttp(options).forEach(address -> ports.claim("ottla.http.conventional-ports", address));
        for (Part part : parts) {
            part.ports(part.settings().read(settings.broker().given()))
                    .forEach(port -> ports.claim("the part " + part.name(), new HostAndPort(ALL_INTERFACES, port)));
        }
        // A new node must not leave a folder behind. For an existing folder, its lock gives the better message.
        if (Files.notExists(options.dataDir().resolve("quorum"))) {
            ports.claims.forEach(claim -> requireFree(claim.owner(), claim.address()));
        }
    }

    /** Throws a {@link StartFailure} unless a node could listen on these addresses now. */
    public static void requireAvailable(HostAndPort kafka, HostAndPort http, HostAndPort akka) {
        PortClaims ports = new PortClaims();
        ports.claim("the Kafka port (--kafka)", kafka);
        ports.claim("the cluster port (--akka)", akka);
        ports.claim("the HTTP port (--http)", http);
        ports.claims.forEach(claim -> requireFree(claim.owner(), claim.address()));
    }

    /** Throws a {@link StartFailure} if the address is in use or does not belong to this machine. */
    public static void requireFree(String owner, HostAndPort address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address.host(), address.port()));
        } catch (IOException e) {
            throw StartFailure.failed(
                    owner + " cannot listen on " + address + " (" + e.getMessage()
                            + "): stop what uses it, or choose another address",
                    e);
        }
    }

    private void claim(String owner, HostAndPort address) {
        for (Claim earlier : claims) {
            if (overlap(earlier.address(), address)) {
                throw StartFailure.failed(earlier.owner() + " and " + owner + " both want port " + address.port()
                        + ": give one of them another port");
            }
        }
        claims.add(new Claim(owner, address));
    }

    private static boolean overlap(HostAndPort one, HostAndPort other) {
        if (one.port() == 0 || one.port() != other.port()) {
            return false;
        }
        InetAddress first = new InetSocketAddress(one.host(), 0).getAddress();
        InetAddress second = new InetSocketAddress(other.host(), 0).getAddress();
        // An IPv4 and an IPv6 listener may share a port (KIP-797).
        return first != null
                && second != null
                && first.getClass() == second.getClass()
                && (first.equals(second) || first.isAnyLocalAddress() || second.isAnyLocalAddress());
    }
}
