package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.ShutDownProgress;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.reply.Reply;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the controller to move this node's leaderships before it closes, so that clients always find a leader. The node closes when no
 * movable leadership is left, when no other broker stays, when no controller answers, or after a time-out. Part of {@link NodeActor}.
 */
final class ControlledShutdown {
    private static final Logger log = LoggerFactory.getLogger(ControlledShutdown.class);
    private static final long AT_MOST_MS = 10_000;

    /**
     * The node stops waiting for a controller that is silent for this long. The cluster notices an ended process sooner than such a
     * controller would return.
     */
    private static final long SILENCE_MS = 3_000;

    private final NodeIdentity identity;
    private final ActorRef<Controller.Command> controller;
    private final ActorRef<ShutDownProgress> answers;
    private final long sinceMs;
    private final boolean handsOver;
    private final NodeActor.ShutDown order;
    private long heardMs;
    private long movedBy = Long.MAX_VALUE;

    /** {@code handsOver} is false if the node has no leadership that another broker could take. */
    ControlledShutdown(
            NodeIdentity identity,
            ActorRef<Controller.Command> controller,
            ActorRef<ShutDownProgress> answers,
            long nowMs,
            boolean handsOver,
            NodeActor.ShutDown order) {
        this.identity = identity;
        this.controller = controller;
        this.answers = answers;
        this.sinceMs = nowMs;
        this.heardMs = nowMs;
        this.handsOver = handsOver;
        this.order = order;
    }

    /** Whether every other broker is fenced or in controlled shutdown. */
    static boolean isLast(MetadataImage image, int nodeId) {
        return image.brokers().values().stream()
                .filter(broker -> broker.id() != nodeId)
                .allMatch(broker -> broker.fenced() || broker.inControlledShutdown());
    }

    /** Asks the controller to move what this node leads. */
    void ask() {
        if (handsOver) {
            controller.tell(new Controller.ShutDownBroker(identity.nodeId(), identity.incarnation(), answers));
        }
    }

    /** Records the controller's progress in moving the leaderships. */
    void answered(ShutDownProgress progress, long nowMs) {
        heardMs = nowMs;
        boolean moved = progress.error() == Errors.STALE_BROKER_EPOCH
                || (progress.error() == Errors.NONE && progress.leaderships() == 0);
        movedBy = moved ? progress.sequenceNr() : Long.MAX_VALUE;
    }

    /**
     * Whether the node may close now.
     *
     * @param image the metadata that this node has applied, which determines what it still leads
     */
    boolean mayClose(MetadataImage image, long nowMs) {
        if (!order.keepersStopped().toCompletableFuture().isDone()) {
            return false;
        }
        if (!handsOver || image.sequenceNr() >= movedBy || isLast(image, identity.nodeId())) {
            return true;
        }
        if (nowMs - heardMs >= SILENCE_MS) {
            log.warn(
                    "controlled shutdown got no answer from a controller for {} ms; closing without moving leaderships",
                    SILENCE_MS);
            return true;
        }
        if (nowMs - sinceMs >= AT_MOST_MS) {
            log.warn("controlled shutdown timed out after {} ms; closing while still leading partitions", AT_MOST_MS);
            return true;
        }
        return false;
    }

    /** Asks the controller to fence this broker, so that no client is sent to it any more. */
    void fence() {
        if (handsOver) {
            controller.tell(new Controller.FenceBroker(identity.nodeId(), identity.incarnation(), "it has shut down"));
        }
    }

    Reply<Long> done() {
        return order.done();
    }
}
