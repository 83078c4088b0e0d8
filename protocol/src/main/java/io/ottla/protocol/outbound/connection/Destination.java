package io.ottla.protocol.outbound.connection;

import io.ottla.actors.remote.NodeAddress;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The node that a connection is meant for. The first request names it, and any other node refuses that request (KIP-1242, safety rule M9).
 *
 * @param address where the metadata says it listens
 */
record Destination(String clusterId, int nodeId, NodeAddress address) {
    /** Every release of Ottla serves this version. */
    static final WireCodec VERSIONS = new WireCodec(ApiKeys.API_VERSIONS, (short) 5);

    ApiVersionsRequestData request() {
        return new ApiVersionsRequestData()
                .setClientSoftwareName("ottla-node")
                .setClientSoftwareVersion("1")
                .setClusterId(clusterId)
                .setNodeId(nodeId);
    }

    /**
     * Checks the response without consuming it. A broker that lacks the version answers in version 0, so only the error code is read.
     *
     * @throws MisdirectedException unless the node itself has answered
     */
    void check(ByteBuffer response) {
        Errors error = Errors.forCode(response.getShort(response.position() + Integer.BYTES));
        if (error != Errors.NONE) {
            throw new MisdirectedException("the broker at " + address.host() + ":" + address.port() + " is not node "
                    + nodeId + " of cluster " + clusterId + " (" + error
                    + "); check that node's advertised address and what it resolves to");
        }
    }
}
