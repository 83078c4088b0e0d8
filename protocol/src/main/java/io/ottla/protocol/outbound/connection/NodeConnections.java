package io.ottla.protocol.outbound.connection;

import akka.stream.FlowShape;
import akka.stream.Graph;
import akka.stream.SubscriptionWithCancelException;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to other nodes: to the internal listener if the node has registered one, else to its plaintext listener. No request is sent before
 * the right node has answered.
 */
public final class NodeConnections {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnections.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

    private NodeConnections() {}

    /** Why a connection has ended, when it was the way out that was closed. */
    public static Throwable whyEnded(Throwable cancellation) {
        return cancellation instanceof SubscriptionWithCancelException.NonFailureCancellation
                ? new IOException("closed by the other side", cancellation)
                : cancellation;
    }

    /**
     * Has a conversation with a node on a connection of its own; the conversation hears of its failure.
     *
     * @return false when the metadata does not yet tell how to reach the node, or this node is stopping
     */
    public static boolean open(
            OutboundContext context,
            Carrier<Delivery> carrier,
            int node,
            Graph<FlowShape<Delivery, ByteString>, ?> conversation) {
        MetadataImage image = context.metadata().image();
        BrokerImage broker = image.brokers().get(node);
        if (broker == null) {
            return false;
        }
        Optional<NodeAddress> internal = broker.endpoints().flatMap(Endpoints::internal);
        Optional<SaslMechanism> login = internal.flatMap(listener -> Tickets.issue(
                        image, context.nodeId(), IncarnationKey.of(context.system()), Tickets.node(context.nodeId())))
                .map(TicketMechanism::new);
        ClusterTls tls = ClusterTls.of(context.system()).orElse(null);
        // A node with a certificate never falls back to plaintext.
        if (login.isEmpty() && (internal.isPresent() || tls != null)) {
            return false;
        }
        NodeAddress address = internal.orElseGet(broker::interBrokerAddress);
        try {
            new KafkaConnector(
                            tls == null ? null : tls::createClientSSLEngine,
                            login.orElse(null),
                            CONNECT_TIMEOUT,
                            LOGIN_TIMEOUT)
                    .converse(
                            context.system(),
                            carrier,
                            new Destination(context.clusterId(), node, address),
                            Flow.fromGraph(conversation));
            return true;
        } catch (IllegalStateException stopping) {
            // Akka refuses new streams before it reports that the actor system has terminated.
            LOG.debug("cannot start a connection to node {}: {}", node, stopping.toString());
            return false;
        }
    }
}
