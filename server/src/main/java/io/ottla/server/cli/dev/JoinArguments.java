package io.ottla.server.cli.dev;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.options.JoinOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a node's identity and for joining a cluster. */
final class JoinArguments {
    @Option(
            names = "--node-id",
            paramLabel = "N",
            description = "The node id, unique in the cluster (default: the next free one).")
    private @Nullable Integer nodeId;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Addresses (--akka) of nodes of the cluster. If this node is listed, they form a new cluster"
                    + " unless one exists. Otherwise the node joins their cluster.")
    private List<String> join = List.of();

    @Option(
            names = "--bootstrap-expect",
            paramLabel = "N",
            description =
                    "Number of nodes that form a new cluster (default: as many as --join names, if this node is one"
                            + " of them).")
    private @Nullable Integer bootstrapExpect;

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description = "The host by which clients and nodes reach this one, if it listens on all addresses.")
    private @Nullable String advertise;

    @Option(names = "--rack", paramLabel = "R", description = "The node's rack. Replicas are spread across racks.")
    private @Nullable String rack;

    JoinOptions options() {
        List<HostAndPort> addresses = join.stream()
                .map(text -> NodeArguments.address("--join", text.strip()).orElseThrow())
                .toList();
        return new JoinOptions(addresses, Optional.ofNullable(bootstrapExpect), Optional.ofNullable(advertise));
    }

    /** Those that are settings of the broker. */
    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        if (nodeId != null) {
            settings.put("node.id", nodeId.toString());
        }
        if (rack != null) {
            settings.put("broker.rack", rack);
        }
        return settings;
    }
}
