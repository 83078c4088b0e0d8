package io.ottla.actors.controller.singleton;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.NodeAddress;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a controller needs of the node that it runs on.
 *
 * @param cluster names the cluster in messages, and tells those of other clusters
 * @param probe looks whether a process is gone
 * @param timing when silence means that a broker is gone; it may change while the controller runs
 * @param downed the addresses of the nodes that were just downed
 * @param giveWay has the controller moved to another node, if there is one
 * @param settings those that the node was started with
 */
public record ControllerHost(
        int nodeId,
        ClusterGate cluster,
        PeerProbe probe,
        Supplier<LivenessTiming> timing,
        Supplier<Set<NodeAddress>> downed,
        Runnable giveWay,
        BrokerSettings settings) {}
