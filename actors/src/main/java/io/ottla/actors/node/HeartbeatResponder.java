package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.controller.BrokerLink.AskLogs;
import io.ottla.actors.controller.BrokerLink.FromBalancer;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.controller.BrokerLink.HeartbeatAnswer;
import io.ottla.actors.controller.BrokerLink.Look;
import io.ottla.actors.controller.BrokerLink.Seen;
import io.ottla.actors.controller.BrokerLink.ToNode;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataCache;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Answers the controller's heartbeats and probe requests. It is a separate actor so that a large metadata change does
 * not delay them.
 */
final class HeartbeatResponder {
    private final NodeIdentity identity;
    private final ControllerContact contact;
    private final MetadataCache metadata;
    private final PeerProbe probe;
    private final BiConsumer<ActorRef<HeartbeatAnswer>, HeartbeatAnswer> answers;
    private final Consumer<NodeActor.Command> node;

    private HeartbeatResponder(
            NodeIdentity identity,
            ControllerContact contact,
            MetadataCache metadata,
            PeerProbe probe,
            BiConsumer<ActorRef<HeartbeatAnswer>, HeartbeatAnswer> answers,
            Consumer<NodeActor.Command> node) {
        this.identity = identity;
        this.contact = contact;
        this.metadata = metadata;
        this.probe = probe;
        this.answers = answers;
        this.node = node;
    }

    /** Answers for this node through {@code answers}, and passes what concerns its broker on to {@code node}. */
    static Behavior<ToNode> create(
            NodeIdentity identity,
            ControllerContact contact,
            MetadataCache metadata,
            PeerProbe probe,
            BiConsumer<ActorRef<HeartbeatAnswer>, HeartbeatAnswer> answers,
            Consumer<NodeActor.Command> node) {
        HeartbeatResponder responder = new HeartbeatResponder(identity, contact, metadata, probe, answers, node);
        return Behaviors.receive(ToNode.class)
                .onMessage(Heartbeat.class, heartbeat -> {
                    responder.onHeartbeat(heartbeat);
                    return Behaviors.same();
                })
                .onMessage(Look.class, look -> {
                    responder.onLook(look);
                    return Behaviors.same();
                })
                .onMessage(AskLogs.class, question -> {
                    if (question.incarnation().equals(identity.incarnation())) {
                        node.accept(new NodeActor.LogsAsked(question));
                    }
                    return Behaviors.same();
                })
                .onMessage(FromBalancer.class, message -> {
                    if (contact.accepts(message)) {
                        node.accept(new NodeActor.BalancerHeard(message));
                    }
                    return Behaviors.same();
                })
                .build();
    }

    private void onHeartbeat(Heartbeat heartbeat) {
        boolean accepted = contact.accepts(heartbeat);
        if (accepted) {
            answers.accept(
                    heartbeat.replyTo(),
                    new HeartbeatAnswer(
                            identity.nodeId(),
                            identity.incarnation(),
                            metadata.image().sequenceNr(),
                            contact.ready(),
                            Feature.OTTLA_VERSION.max(),
                            heartbeat.to(),
                            contact.damaged(),
                            contact.stalls(),
                            Optional.of(contact.clock().own().millis())));
            heartbeat.timeMs().ifPresent(contact.clock()::heard);
            contact.stuckVoters(heartbeat.stuckVoters());
        }
        if (accepted && heartbeat.to().orElseThrow().brokerId() == identity.nodeId()) {
            node.accept(new NodeActor.HeartbeatSeen(heartbeat));
        }
    }

    private void onLook(Look look) {
        probe.gone(look.kafka(), look.control())
                .thenAccept(gone -> look.replyTo().tell(new Seen(gone)));
    }
}
