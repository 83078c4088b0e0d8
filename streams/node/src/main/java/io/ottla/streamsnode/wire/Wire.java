package io.ottla.streamsnode.wire;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PassedCall;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The internal HTTP protocol. A process answers with a JSON array that has one element for each of its instances. A node
 * serves the same paths to other nodes, and concatenates the arrays of its processes. Every request is signed.
 */
public final class Wire {
    public static final String STATUS = "/streams/internal/status";
    public static final String QUERY = "/streams/internal/query";
    public static final String CHANGES = "/streams/internal/changes";
    public static final String STOP = "/streams/internal/stop";
    public static final String LOOPBACK = "127.0.0.1";

    private Wire() {}

    /** The endpoints of the protocol. They need a signature but no right: the node that the caller reached checks those. */
    public static List<Endpoint> endpoints(
            Supplier<NodeKey> key, Handler status, Handler query, Handler changes, Handler stop) {
        return List.of(
                Endpoint.get(STATUS, "Describe the local instances", signed(key, status))
                        .needs(Right.NONE),
                Endpoint.get(QUERY, "Read the local copies of a store", signed(key, query))
                        .needs(Right.NONE),
                Endpoint.get(CHANGES, "Follow a store through a local instance", signed(key, changes))
                        .needs(Right.NONE),
                Endpoint.post(STOP, "Stop the local instances", signed(key, stop))
                        .needs(Right.NONE));
    }

    private static Handler signed(Supplier<NodeKey> key, Handler handler) {
        return call -> {
            if (PassedCall.principal(key.get(), call.request(), System.currentTimeMillis())
                    .isEmpty()) {
                throw HttpError.of(403, "Only nodes may call this path; use /streams/applications on a node");
            }
            return handler.handle(call);
        };
    }

    public static Map<String, String> parameters(Call call) {
        return call.request().getUri().query().toMap();
    }

    public static HttpResponse response(Object body) {
        return HttpResponse.create()
                .withEntity(ContentTypes.APPLICATION_JSON, Json.mapper().<JsonNode>valueToTree(body) + "\n");
    }
}
