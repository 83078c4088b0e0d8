package io.ottla.server.health;

import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.health.state.VoterCount;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.RestartSafety;
import io.ottla.actors.node.BrokerNode;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.protocol.Broker;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.List;

/** Whether the cluster keeps its controller and accepts {@code acks=all} writes when this node stops now. */
public final class StopCheck implements HealthCheck {
    private static final int NAMED_TOPICS = 10;

    private final BrokerNode<NodeCoordinators> node;
    private final Warnings warnings;
    private final boolean guarded;

    /** Creates the check. It names no topic if the HTTP port is {@code guarded}, because the health endpoints need no login. */
    public StopCheck(BrokerNode<NodeCoordinators> node, Warnings warnings, boolean guarded) {
        this.guarded = guarded;
        this.node = node;
        this.warnings = warnings;
    }

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public Health check() {
        Broker broker = Broker.of(node);
        MetadataImage image = broker.metadata().image();
        if (image.brokerless().containsKey(broker.nodeId())) {
            return Health.ready();
        }
        if (image.brokers().isEmpty()) {
            return Health.notReady("waiting for the controller");
        }
        // Without a controller nobody is fenced, so the metadata may count on nodes that are gone.
        if (image.brokers().size() > 1 && hearsNoController(warnings)) {
            return Health.notReady("no controller is heard, so the state of the other nodes is unknown");
        }
        PartitionRules defaults = new PartitionRules(broker.settings().get().minInSyncReplicas(), false);
        int partitions = RestartSafety.dependingOn(
                        image,
                        broker.nodeId(),
                        topic -> defaults.of(image, topic).minInSync())
                .size();
        if (partitions > 0) {
            return Health.notReady("partitions that would have too few in-sync replicas: " + partitions);
        }
        int mostVoters = broker.settings().get().getInt("ottla.metadata.voters");
        return new VoterCount(image, node.voters(), node.stuckVoters(), mostVoters).majorityDependsOn(broker.nodeId())
                ? Health.notReady("the metadata journal would lose its majority")
                : ofSingleCopies(RestartSafety.onlyOn(image, broker.nodeId()));
    }

    /** These topics do not hold a stop up, because no wait gives them another copy. */
    private Health ofSingleCopies(List<String> topics) {
        if (topics.isEmpty()) {
            return Health.ready();
        }
        String names = String.join(", ", topics.subList(0, Math.min(topics.size(), NAMED_TOPICS)))
                + (topics.size() > NAMED_TOPICS ? ", ..." : "");
        return new Health.Warning("topics that have their only copy here, and go offline: " + topics.size() + " ("
                + (guarded ? "'ottla cluster health' names them" : names) + ")");
    }

    static boolean hearsNoController(Warnings warnings) {
        return warnings.current().stream().anyMatch(warning -> warning.kind() == WarningKind.NO_CONTROLLER);
    }
}
