package io.ottla.actors.node;

import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.security.FirstUser;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * The identity of a node.
 *
 * @param nodeId its number in the cluster
 * @param clusterId the cluster it belongs to
 * @param incarnation a random id of this process, new at every start
 * @param advertisedHost where clients reach it
 * @param advertisedPort where clients reach it
 * @param rack its rack, if one is configured
 * @param quorumDirectoryId the id of the folder that holds its copy of the metadata journal
 * @param logDirIds the ids of all its log directories
 * @param cleanShutdownEpoch the broker epoch of its last clean shutdown, -1 if that was not clean
 * @param endpoints all its advertised addresses, if it has several
 * @param firstUser the user that a new cluster starts with, if one is named
 * @param brokerless the roles of a node without a broker; empty for a broker
 */
public record NodeIdentity(
        int nodeId,
        String clusterId,
        UUID incarnation,
        String advertisedHost,
        int advertisedPort,
        Optional<String> rack,
        UUID quorumDirectoryId,
        List<Uuid> logDirIds,
        long cleanShutdownEpoch,
        Optional<Endpoints> endpoints,
        Optional<FirstUser> firstUser,
        Optional<List<String>> brokerless) {}
