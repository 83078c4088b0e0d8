package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Puts single questions to other nodes, over connections that are opened when they are needed. Answers come in the order of the
 * questions, so those that may be long in coming have lanes of their own: a connection for each lane. Any thread.
 */
final class NodeRequests {
    private final OutboundContext context;
    private final Sockets sockets;

    /** Bounded by the brokers there have been, and the lanes. */
    private final ConcurrentMap<Way, RequestStream> streams = new ConcurrentHashMap<>();

    private record Way(int node, int lane) {}

    NodeRequests(OutboundContext context, Sockets sockets) {
        this.sockets = sockets;
        this.context = context;
    }

    /** The answer of a node; fails when it cannot be reached, is fenced, or does not answer in time. Nothing is asked twice. */
    CompletionStage<ApiMessage> ask(int node, int lane, WireCodec codec, ApiMessage request) {
        return ask(node, lane, codec, request, Function.identity());
    }

    /** Asks a node, and passes its answer to {@code read}. The answer's records are valid only while {@code read} runs. */
    <T> CompletionStage<T> ask(int node, int lane, WireCodec codec, ApiMessage request, Function<ApiMessage, T> read) {
        CompletableFuture<ApiMessage> answer = new CompletableFuture<>();
        CompletionStage<T> result = answer.thenApply(read);
        streams.computeIfAbsent(new Way(node, lane), way -> new RequestStream(context, sockets, way.node()))
                .send(new Call(codec, request, answer));
        return result;
    }
}
