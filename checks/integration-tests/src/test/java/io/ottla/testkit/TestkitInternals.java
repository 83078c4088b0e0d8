package io.ottla.testkit;

import io.ottla.server.address.HostAndPort;
import io.ottla.testkit.node.NodeSpec;
import java.util.List;

/** Gives the integration tests what the testkit keeps out of its public API. */
public final class TestkitInternals {
    private TestkitInternals() {}

    /** The address on which other nodes reach the broker's actors. */
    public static HostAndPort controlAddress(OttlaCluster cluster, int broker) {
        return new HostAndPort(NodeSpec.HOST, cluster.controlPort(broker));
    }

    /** Loopback addresses whose ports are free now. */
    public static List<HostAndPort> freePorts(int count) {
        return FreePorts.take(count).stream()
                .map(port -> new HostAndPort(NodeSpec.HOST, port))
                .toList();
    }
}
