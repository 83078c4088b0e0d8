package io.ottla.http.rest.queue;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.Caller;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.PeerClient;
import io.ottla.web.peer.PeerNodes;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The open streams of this node's queues, by id, so that a worker can drain its stream through any node. Thread-safe. */
public final class QueueStreams {
    private static final long MAX_ANSWER_BYTES = 64 << 10;
    private static final long ANSWER_TIMEOUT_MS = 10_000;

    private final Queues queues;
    private final PeerNodes peers;
    private final PeerClient client;

    /** The node's limit on open streams bounds it. */
    private final Map<String, Worker> workers = new ConcurrentHashMap<>();

    /** No streams yet. */
    public QueueStreams(Queues queues, RestSettings settings, ActorSystem<?> system) {
        this.queues = queues;
        this.peers = settings.peers();
        this.client = new PeerClient(system, peers, settings.tls());
    }

    /** Registers a stream until it has ended. Returns its id, which begins with this node's. */
    public String open(Worker worker, CompletionStage<?> ended) {
        String id = peers.ownId() + "-" + UUID.randomUUID();
        workers.put(id, worker);
        ended.whenComplete((done, failure) -> workers.remove(id));
        return id;
    }

    /**
     * Drains one of the caller's streams. Fails with an {@link HttpError}.
     *
     * @param path where another node takes the same call
     */
    public CompletionStage<?> drain(Call call, String group, String id, String path) {
        int node = id.matches("\\d{1,9}-[0-9a-f-]{36}")
                ? Integer.parseInt(id.substring(0, id.indexOf('-')))
                : peers.ownId();
        if (node != peers.ownId() && !PassedCall.isOne(call.request())) {
            return forward(call, node, path);
        }
        Worker worker = workers.get(id);
        if (worker == null
                || !worker.queue.group().equals(group)
                || !Caller.principal(worker.queue.principal()).equals(Caller.principal(call.caller()))) {
            return CompletableFuture.failedFuture(QueueErrors.noStream());
        }
        queues.drain(worker);
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<?> forward(Call call, int node, String path) {
        return client.send(node, path, HttpRequest.POST(path), call.caller())
                .thenCompose(response -> client.body(response, MAX_ANSWER_BYTES, ANSWER_TIMEOUT_MS))
                .handle((body, failure) -> {
                    JsonNode answer = failure == null ? Json.parse(body).orElseGet(Json::object) : Json.object();
                    int code = answer.path("error_code").asInt(QueueErrors.UNAVAILABLE);
                    if (code != Acknowledgements.TAKEN) {
                        throw HttpError.coded(
                                code,
                                answer.path("message")
                                        .asText("Node " + node
                                                + " has the stream, and does not answer; retry, or close the stream"));
                    }
                    return answer;
                });
    }
}
