package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.LogsOfTopic;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the node's process with the controller, and again when the controller does not know it. Part of {@link NodeActor}. */
final class Registration {
    private static final Logger log = LoggerFactory.getLogger(Registration.class);

    /**
     * When to give up, in units of {@code ottla.silence.ms}. A killed predecessor is fenced sooner, so a process that is still refused then
     * uses the id of another live node.
     */
    private static final int GIVE_UP_SILENCES = 10;

    private final NodeIdentity identity;
    private final NodeAddress control;
    private final ActorRef<Controller.Command> controller;
    private final ActorRef<Controller.BrokerRegistration> answers;
    private final Disks disks;
    private boolean registered;
    private boolean refused;
    private boolean warnedOfLogs;
    private long refusedSinceMs;

    Registration(
            NodeIdentity identity,
            NodeAddress control,
            ActorRef<Controller.Command> controller,
            ActorRef<Controller.BrokerRegistration> answers,
            Disks disks) {
        this.identity = identity;
        this.control = control;
        this.controller = controller;
        this.answers = answers;
        this.disks = disks;
    }

    boolean isAccepted() {
        return registered;
    }

    /** Sends the registration again unless it was accepted. {@code has} is the sequence number of the node's metadata. */
    void askAgain(long has) {
        if (!registered) {
            ask(has);
        }
    }

    /** Sends the registration even if it was accepted before. The answer shows whether this process is fenced. */
    void ask(long has) {
        Optional<List<LogsOfTopic>> found = FoundLogs.of(disks, identity.logDirIds());
        Optional<Controller.LogChanges> changes = FoundLogs.changes(disks);
        if (found.isEmpty() && changes.isEmpty()) {
            warnOfLogs();
        }
        controller.tell(new Controller.RegisterBroker(
                identity.nodeId(),
                identity.incarnation(),
                identity.advertisedHost(),
                identity.advertisedPort(),
                identity.rack(),
                control,
                identity.quorumDirectoryId(),
                identity.logDirIds(),
                identity.cleanShutdownEpoch(),
                has,
                Feature.OTTLA_VERSION.max(),
                found,
                changes,
                identity.endpoints(),
                identity.firstUser(),
                Optional.of(identity.clusterId()),
                identity.brokerless(),
                answers));
    }

    /** Records that the controller has another process registered under this node id, or none. */
    void lost() {
        registered = false;
    }

    /** Handles the controller's answer. Returns a reason to give up if another live node has this node's id. */
    Optional<String> answered(Controller.BrokerRegistration answer, long nowMs, long silenceMs) {
        if (answer.error() == Errors.NONE) {
            registered = true;
            refused = false;
            return Optional.empty();
        }
        if (answer.error() != Errors.DUPLICATE_BROKER_REGISTRATION) {
            return Optional.empty();
        }
        if (!refused) {
            refused = true;
            refusedSinceMs = nowMs;
            log.warn("the controller has not accepted this node's registration yet: {}", answer.message());
        }
        return nowMs - refusedSinceMs >= GIVE_UP_SILENCES * silenceMs
                ? Optional.of(answer.message())
                : Optional.empty();
    }

    private void warnOfLogs() {
        if (!warnedOfLogs) {
            warnedOfLogs = true;
            log.warn("this node has too many logs to list them when it registers: if it lacks a log directory or was"
                    + " unregistered, partitions that were in sync only here need an unclean election");
        }
    }
}
