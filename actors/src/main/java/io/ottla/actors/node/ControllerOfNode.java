package io.ottla.actors.node;

import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.cluster.typed.Cluster;
import io.ottla.actors.access.Authorizers;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.client.ControllerProxy;
import io.ottla.actors.controller.singleton.ControllerGuardian;
import io.ottla.actors.controller.singleton.ControllerHost;
import io.ottla.actors.controller.singleton.PlacementWarnings;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.MetadataRoom;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.journal.NewerJournalException;
import io.ottla.actors.membership.Membership;
import io.ottla.actors.node.vitals.VitalActor;
import io.ottla.actors.node.vitals.Vitals;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Starts a node's part of the controller singleton. The controller runs on the oldest broker node, and every node reaches it by a proxy. */
final class ControllerOfNode {
    private ControllerOfNode() {}

    /** Returns the proxy of the controller. If the controller stops on this node, {@code vitals} ends the node, so that another takes over. */
    static ActorRef<Controller.Command> start(
            ActorSystem<?> system,
            Vitals vitals,
            int nodeId,
            LiveSettings settings,
            Membership membership,
            MetadataRoom room,
            Consumer<NewerJournalException> endNode) {
        BrokerSettings started = settings.get();
        Warnings.of(system).add(new PlacementWarnings(BalanceBoard.of(system)));
        ControllerHost host = new ControllerHost(
                nodeId,
                membership.gate(),
                membership.probe(),
                () -> LivenessTiming.ofSilence(settings.silenceMs()),
                membership::downed,
                membership::giveWay,
                started);
        Behavior<Controller.Command> guardian = Behaviors.setup(context -> {
            vitals.over(VitalActor.CONTROLLER, context.getSelf());
            return ControllerGuardian.create(host, decisions(started, room), endNode);
        });
        // Nodes of 0.4.0 find the controller at the path that Akka's typed singleton gives it.
        String[] names = VitalActor.CONTROLLER.path().split("/", -1);
        ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
        ClusterSingletonManagerSettings singleton =
                ClusterSingletonManagerSettings.create(classic).withSingletonName(names[1]);
        if (Cluster.get(system).selfMember().hasRole(singleton.role().get())) {
            classic.systemActorOf(
                    ClusterSingletonManager.props(Adapter.props(() -> guardian), PoisonPill.getInstance(), singleton),
                    names[0]);
        }
        ActorRef<Controller.Command> proxy = system.systemActorOf(
                ControllerProxy.create(
                        "/system/" + VitalActor.CONTROLLER.path(),
                        singleton.role().get()),
                VitalActor.CONTROLLER_PROXY.path(),
                DispatcherSelector.fromConfig("akka.actor.internal-dispatcher"));
        vitals.over(VitalActor.CONTROLLER_PROXY, proxy);
        return proxy;
    }

    private static ControllerDecisions decisions(BrokerSettings settings, MetadataRoom room) {
        ControllerDefaults defaults = new ControllerDefaults(
                settings.getInt("num.partitions"),
                settings.replicationFactor(),
                ControllerDefaults.MAX_PARTITIONS_PER_REQUEST,
                new PartitionRules(settings.minInSyncReplicas(), settings.getBoolean("unclean.leader.election.enable")),
                new UpkeepSettings(
                        settings.getBoolean("auto.leader.rebalance.enable"),
                        TimeUnit.SECONDS.toMillis(settings.getLong("leader.imbalance.check.interval.seconds")),
                        settings.getLong(UpkeepSettings.ELECTION_WAIT)),
                room,
                Authorizers.userRules(settings));
        return new ControllerDecisions(defaults, new SecureRandom());
    }
}
