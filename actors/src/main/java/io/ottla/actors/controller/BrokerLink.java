package io.ottla.actors.controller;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.ControlMessage;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Messages from the active controller to the well-known actors of every broker. Each carries the controller epoch. Its name is sent
 * with them, so it stays, although it has nothing to do with links between clusters. */
public final class BrokerLink {
    /** The actor that answers heartbeats. */
    public static final String NODE = "node";

    /** The actor that takes the metadata; its large messages travel beside the heartbeats, not before them. */
    public static final String METADATA = "ottla-metadata";

    private BrokerLink() {}

    /** The registered process that a message is meant for (safety rule M9). Another may be at its address by now. */
    public record Addressee(String clusterId, int brokerId, UUID incarnation) {}

    /** What the actor {@link #NODE} can be told. */
    public sealed interface ToNode extends ControlMessage {}

    /**
     * The controller lives, and asks whether the broker does (safety rules M2, M7).
     *
     * @param controllerId the node it runs on
     * @param incarnation the process it has registered under this broker's id
     * @param brokerEpoch of that process
     * @param fenced whether that process is fenced
     * @param sequenceNr the last committed event
     * @param to whom it is meant for
     * @param timeMs the time of day that most nodes have reached; empty if that is not known
     * @param stuckVoters the nodes whose voters store no entries of the metadata journal
     */
    public record Heartbeat(
            long controllerEpoch,
            int controllerId,
            UUID incarnation,
            long brokerEpoch,
            boolean fenced,
            long sequenceNr,
            Optional<Addressee> to,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> timeMs,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> stuckVoters,
            ActorRef<HeartbeatAnswer> replyTo)
            implements ToNode {
        public Heartbeat {
            stuckVoters = Objects.requireNonNullElse(stuckVoters, List.of());
        }
    }

    /**
     * A broker lives.
     *
     * @param incarnation the process that answers
     * @param has the last event of the metadata it has applied
     * @param ready whether its logs are open
     * @param level the highest level of {@code ottla.version} it reads
     * @param asked whom the heartbeat was meant for; if that is another process, it is gone
     * @param damaged its logs that have a hole
     * @param stalls what it cannot do
     * @param timeMs its time of day
     */
    public record HeartbeatAnswer(
            int brokerId,
            UUID incarnation,
            long has,
            boolean ready,
            int level,
            Optional<Addressee> asked,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DamagedLog> damaged,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<StallReport> stalls,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> timeMs)
            implements ControlMessage {
        public HeartbeatAnswer {
            damaged = Objects.requireNonNullElse(damaged, List.of());
        }
    }

    /**
     * Asks a broker whether the process of another is gone, by the look of its ports (safety rule M5).
     *
     * @param kafka where clients reached it
     * @param control where other nodes reached it
     */
    public record Look(NodeAddress kafka, NodeAddress control, ActorRef<Seen> replyTo) implements ToNode {}

    /** What a broker saw; nothing is answered by one that cannot look. */
    public record Seen(boolean gone) implements ControlMessage {}

    /** Asks a process for its logs of partitions without a leader (safety rule M13). */
    public record AskLogs(UUID incarnation, ActorRef<LogsReported> replyTo) implements ToNode {}

    /** What the balancer tells a broker. */
    public sealed interface FromBalancer extends ToNode {
        /** The epoch of the balancer's controller. */
        long controllerEpoch();

        /** The process that it is meant for. */
        UUID incarnation();
    }

    /**
     * Asks for a {@link LoadReport}.
     *
     * @param round tells the answers to this question from earlier ones
     * @param sequenceNr the broker measures once it has applied this event
     */
    public record AskLoad(
            long controllerEpoch,
            UUID incarnation,
            long round,
            long sequenceNr,
            Allowance allowance,
            ActorRef<LoadPiece> replyTo)
            implements FromBalancer {}

    /** The bytes a second that a broker's throttle adds for the writes to its moving partitions. */
    public record Allowance(long incoming, long outgoing) {
        /** For a broker without throttled moves. */
        public static final Allowance NONE = new Allowance(0, 0);

        /** Both together. */
        public Allowance plus(Allowance other) {
            return new Allowance(incoming + other.incoming, outgoing + other.outgoing);
        }
    }

    /** One of the {@code count} pieces of a report; they are sent in order. */
    public record LoadPiece(long round, int number, int count, LoadReport report) implements ControlMessage {}

    /** Moves replicas to these log directories. A replica that the broker lacks is created there when it arrives. */
    public record PlaceReplicas(long controllerEpoch, UUID incarnation, List<ReplicaDirectory> replicas)
            implements FromBalancer {}

    /** The log directory that a replica shall be in. */
    public record ReplicaDirectory(String topic, int partition, String path) {}

    /** What a {@link MetadataPart} is a piece of. */
    public enum Content {
        /** A whole image. */
        IMAGE,
        /** The events that follow an image. */
        EVENTS
    }

    /**
     * A piece of the metadata; pieces of one whole are sent one after the other, in order.
     *
     * @param sequenceNr of the image, or that of the image which the events follow
     * @param number from 0
     * @param count how many pieces the whole has
     * @param to whom it is meant for
     */
    @SuppressWarnings("ArrayRecordComponent") // a message carries bytes; nobody compares them
    public record MetadataPart(
            long controllerEpoch,
            Content content,
            long sequenceNr,
            int number,
            int count,
            byte[] bytes,
            Optional<Addressee> to)
            implements ControlMessage {
        /** A piece that has no addressee yet. */
        public MetadataPart(
                long controllerEpoch, Content content, long sequenceNr, int number, int count, byte[] bytes) {
            this(controllerEpoch, content, sequenceNr, number, count, bytes, Optional.empty());
        }

        /** A copy of this piece, addressed to the given process. */
        public MetadataPart addressed(Optional<Addressee> addressee) {
            return new MetadataPart(controllerEpoch, content, sequenceNr, number, count, bytes, addressee);
        }
    }

    /** A registered broker as the addressee of a message from this cluster. */
    public static Optional<Addressee> addressee(ClusterGate cluster, BrokerImage broker) {
        return cluster.clusterId().map(id -> new Addressee(id, broker.id(), broker.incarnation()));
    }
}
