package io.ottla.actors.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * One registered broker.
 *
 * @param id its node id
 * @param epoch its broker epoch: the sequence number of its registration
 * @param incarnation drawn anew at every start of the process
 * @param host the host of its first advertised listener
 * @param port the port of that listener
 * @param rack where it stands, if told
 * @param control where other nodes reach its actor system
 * @param quorumDirectoryId the folder of its part of the metadata journal
 * @param logDirs the ids of its log directories
 * @param fenced whether it may not lead nor be listed
 * @param inControlledShutdown whether it is leaving: it leads what nobody else can, and gets nothing new
 * @param endpoints all its advertised addresses; empty with one listener, and when the first release registered it
 */
public record BrokerImage(
        int id,
        long epoch,
        UUID incarnation,
        String host,
        int port,
        Optional<String> rack,
        NodeAddress control,
        UUID quorumDirectoryId,
        List<Uuid> logDirs,
        boolean fenced,
        boolean inControlledShutdown,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Endpoints> endpoints) {
    public BrokerImage {
        logDirs = List.copyOf(logDirs);
    }

    /** A process that has just registered: fenced, with the number of that event as its epoch. */
    static BrokerImage registered(long sequenceNr, MetadataEvent.BrokerRegistered event) {
        return new BrokerImage(
                event.id(),
                sequenceNr,
                event.incarnation(),
                event.host(),
                event.port(),
                event.rack(),
                event.control(),
                event.quorumDirectoryId(),
                event.logDirs(),
                true,
                false,
                event.endpoints());
    }

    /** The address for clients of this listener; the first advertised one if the broker has no such listener. */
    public NodeAddress address(String listener) {
        return endpoints.map(all -> all.byListener().get(listener)).orElseGet(this::firstAddress);
    }

    /** The Kafka address that other brokers connect to. */
    public NodeAddress interBrokerAddress() {
        return endpoints.map(Endpoints::interBroker).orElseGet(this::firstAddress);
    }

    private NodeAddress firstAddress() {
        return new NodeAddress(host, port);
    }

    BrokerImage withFenced(boolean nowFenced) {
        return with(nowFenced, inControlledShutdown);
    }

    BrokerImage leaving() {
        return with(fenced, true);
    }

    private BrokerImage with(boolean nowFenced, boolean nowLeaving) {
        return new BrokerImage(
                id,
                epoch,
                incarnation,
                host,
                port,
                rack,
                control,
                quorumDirectoryId,
                logDirs,
                nowFenced,
                nowLeaving,
                endpoints);
    }

    /** Whether its process is among those that are opening their logs, and is not about to stop. */
    public boolean isStarting(Set<UUID> starting) {
        return starting.contains(incarnation) && !inControlledShutdown;
    }
}
