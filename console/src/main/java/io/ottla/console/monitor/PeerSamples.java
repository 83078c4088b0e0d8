package io.ottla.console.monitor;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.PartContext;
import io.ottla.web.peer.PeerClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the samples of all live nodes through their HTTP ports. */
public final class PeerSamples {
    /** The path of a node's own sample. */
    public static final String PATH = "/console/api/node-sample";

    /** The path of a node's own clients. */
    public static final String CLIENTS_PATH = "/console/api/node-clients";
    /** The principal of these calls. Only a node can prove it, because logins yield the type User. */
    public static final String PRINCIPAL = "Node:console";

    private static final Logger log = LoggerFactory.getLogger(PeerSamples.class);
    private static final long TIMEOUT_MS = 5_000;
    private static final long MAX_BYTES = 32L << 20;

    private final PartContext node;
    private final PeerClient client;

    PeerSamples(PartContext node) {
        this.node = node;
        client = new PeerClient(node.system(), node.peers(), node.peerTls());
    }

    /** Blocks. Nodes that do not answer in time are left out. The chosen ones add their history. */
    Map<Integer, NodeSample> collect(IntPredicate withHistory) {
        return collect(
                id -> withHistory.test(id) ? PATH + "?history=true" : PATH,
                NodeSample.class,
                () -> NodeSample.of(node, withHistory.test(node.peers().ownId())));
    }

    /** The same for the nodes' clients, with the pushed metrics of this client id. */
    Map<Integer, ClientSample> clients(String clientId) {
        String path =
                CLIENTS_PATH + "?" + ClientSample.PARAMETER + "=" + URLEncoder.encode(clientId, StandardCharsets.UTF_8);
        return collect(
                _ -> path,
                ClientSample.class,
                () -> ClientSample.of(node.facts().clients(), clientId));
    }

    private <T> Map<Integer, T> collect(IntFunction<String> path, Class<T> type, Supplier<T> own) {
        int ownId = node.peers().ownId();
        Map<Integer, CompletableFuture<byte[]>> asked = new HashMap<>();
        for (ClusterFacts.Node peer : node.facts().nodes()) {
            if (peer.up() && peer.id() != ownId) {
                asked.put(
                        peer.id(),
                        client.send(peer.id(), path.apply(peer.id()), HttpRequest.create(), PRINCIPAL)
                                .thenCompose(this::body)
                                .toCompletableFuture()
                                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS));
            }
        }
        Map<Integer, T> samples = new TreeMap<>();
        samples.put(ownId, own.get());
        asked.forEach((id, body) -> {
            try {
                samples.put(id, ConsoleJson.MAPPER.readValue(body.join(), type));
            } catch (IOException | CompletionException e) {
                log.debug("Node {} sent no sample", id, e);
            }
        });
        return samples;
    }

    private CompletionStage<byte[]> body(HttpResponse response) {
        return client.body(response, MAX_BYTES, TIMEOUT_MS).thenApply(body -> {
            if (!response.status().isSuccess()) {
                throw new IllegalStateException(
                        "it answered " + response.status().intValue());
            }
            return body.toArray();
        });
    }
}
