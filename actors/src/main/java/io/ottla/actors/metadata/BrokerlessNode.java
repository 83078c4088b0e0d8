package io.ottla.actors.metadata;

import java.util.List;

/**
 * A registered node without a broker. It registers, is fenced and follows the metadata as a broker does, but holds no replica
 * and no vote, and clients are not told of it.
 *
 * @param process its registration
 * @param roles what it runs
 */
public record BrokerlessNode(BrokerImage process, List<String> roles) {
    public BrokerlessNode {
        roles = List.copyOf(roles);
    }
}
