package io.ottla.server.cli.cluster;

import io.ottla.admin.NodeVersions;
import io.ottla.clients.ClusterClients;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.options.ClusterName;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ottla cluster describe}. */
@Command(name = "describe", description = "Show the cluster's nodes and its controller.")
final class ClusterDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    ClusterDescribeCommand(Console console) {
        this.console = console;
    }

    /** The cluster; the controller and the name are absent while there is none. */
    record Cluster(
            String clusterId,
            @Nullable Integer controller,
            List<Broker> brokers,
            List<Brokerless> nodesWithoutBroker,
            @Nullable String name) {}

    /** A registered node without a broker; its state is up or down. */
    record Brokerless(int id, String host, List<String> roles, String state) {}

    /**
     * A registered broker at its advertised address.
     *
     * @param state up; down, when it is not heard of; or draining, when it is being taken out of the cluster
     * @param version null while it is down, and for 0.4.0
     */
    record Broker(
            int id,
            String host,
            int port,
            @Nullable String rack,
            String state,
            @Nullable String version) {}

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin();
                ClusterClients clients = cluster.clients()) {
            DescribeClusterResult result =
                    admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
            Node controller = Await.result(result.controller());
            Set<Integer> drained = new DrainedBrokers(admin).ids();
            Map<Integer, String> versions = NodeVersions.of(
                    clients,
                    "ottla-cli",
                    Await.result(result.nodes()).stream()
                            .filter(node -> !node.isFenced())
                            .toList());
            List<Broker> brokers = Await.result(result.nodes()).stream()
                    .sorted(Comparator.comparingInt(Node::id))
                    .map(node -> new Broker(
                            node.id(),
                            node.host(),
                            node.port(),
                            node.rack(),
                            state(node, drained),
                            versions.get(node.id())))
                    .toList();
            Integer controllerId = controller == null || controller.isEmpty() ? null : controller.id();
            Cluster found = new Cluster(
                    Await.result(result.clusterId()),
                    controllerId,
                    brokers,
                    brokerless(admin),
                    ClusterName.askBrokers(admin).orElse(null));
            output.print(console.out(), found, out -> print(out, found));
        }
        return 0;
    }

    private static List<Brokerless> brokerless(Admin admin) {
        List<Brokerless> nodes = new ArrayList<>();
        BrokerlessNodes.of(admin)
                .forEach((id, node) ->
                        nodes.add(new Brokerless(id, node.host(), node.roles(), node.up() ? "up" : "down")));
        return nodes;
    }

    private static String state(Node node, Set<Integer> drained) {
        if (node.isFenced()) {
            return "down";
        }
        return drained.contains(node.id()) ? "draining" : "up";
    }

    private static void print(PrintStream out, Cluster cluster) {
        out.println("cluster " + cluster.clusterId() + "  (controller " + Words.orDash(cluster.controller()) + ")"
                + (cluster.name() == null ? "" : "  " + cluster.name()));
        Table table = new Table("BROKER", "ADDRESS", "RACK", "STATE", "VERSION");
        cluster.brokers()
                .forEach(broker -> table.row(
                        broker.id(),
                        new HostAndPort(broker.host(), broker.port()),
                        Words.orDash(broker.rack()),
                        broker.state(),
                        Words.orDash(broker.version())));
        table.print(out);
        if (!cluster.nodesWithoutBroker().isEmpty()) {
            Table others = new Table("NODE", "HOST", "ROLES", "STATE");
            cluster.nodesWithoutBroker()
                    .forEach(node -> others.row(node.id(), node.host(), String.join(",", node.roles()), node.state()));
            out.println();
            others.print(out);
        }
    }
}
