package io.ottla.clients;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** One of the {@link BrokerConnections}. It is never made again after it has failed, so its user notices every break. */
public final class BrokerConnection {
    private final KafkaClient client;
    private final Node node;
    private final Executor replies;
    private final Queue<Unsent> unsent = new ArrayDeque<>();
    private final Consumer<KafkaException> unreachable;
    private boolean begun;
    private boolean established;
    private @Nullable KafkaException failure;

    private record Unsent(
            AbstractRequest.Builder<?> request,
            int timeoutMs,
            Consumer<AbstractResponse> answered,
            Consumer<KafkaException> failed) {}

    BrokerConnection(KafkaClient client, Node node, Executor replies, Consumer<KafkaException> unreachable) {
        this.unreachable = unreachable;
        this.client = client;
        this.node = node;
        this.replies = replies;
    }

    /** Whether a request would leave at once. It would not before the login, or while a quota holds the client back. */
    public boolean isReady() {
        return failure == null && client.isReady(node, Time.SYSTEM.milliseconds());
    }

    /** Why it has ended, if it has. */
    public Optional<KafkaException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Sends a request behind the earlier ones. Exactly one of the two replies runs. A request that times out ends the connection. */
    public <T extends AbstractResponse> void send(
            AbstractRequest.Builder<?> request,
            int timeoutMs,
            Class<T> type,
            Consumer<T> answered,
            Consumer<KafkaException> failed) {
        unsent.add(new Unsent(request, timeoutMs, response -> answered.accept(type.cast(response)), failed));
        flush();
    }

    /** Ends it, and fails its open requests. */
    public void close() {
        end(broken());
    }

    void flush() {
        if (failure == null && client.connectionFailed(node)) {
            KafkaException cause = Objects.requireNonNullElseGet(client.authenticationException(node), this::broken);
            if (!established) {
                unreachable.accept(cause);
            }
            end(cause);
        }
        if (failure != null) {
            refuseUnsent(failure);
            return;
        }
        begun = true;
        long nowMs = Time.SYSTEM.milliseconds();
        established |= client.isReady(node, nowMs);
        while (!client.connectionFailed(node) && client.ready(node, nowMs) && !unsent.isEmpty()) {
            Unsent next = unsent.remove();
            client.send(
                    client.newClientRequest(
                            node.idString(),
                            next.request(),
                            nowMs,
                            true,
                            next.timeoutMs(),
                            response -> replies.execute(() -> reply(next, response))),
                    nowMs);
        }
    }

    private void reply(Unsent request, ClientResponse response) {
        if (response.hasResponse()) {
            request.answered().accept(response.responseBody());
        } else if (response.versionMismatch() != null) {
            request.failed().accept(response.versionMismatch());
        } else {
            request.failed().accept(Objects.requireNonNullElseGet(response.authenticationException(), this::broken));
        }
    }

    private void end(KafkaException cause) {
        if (failure == null) {
            failure = cause;
            if (begun) {
                client.disconnect(node.idString());
            }
            refuseUnsent(cause);
        }
    }

    /** Only a poll after its end, because the selector may still report it in that poll. */
    void forget() {
        client.close(node.idString());
    }

    private void refuseUnsent(KafkaException cause) {
        unsent.forEach(request -> replies.execute(() -> request.failed().accept(cause)));
        unsent.clear();
    }

    private KafkaException broken() {
        return new DisconnectException("the broker at " + node.host() + ":" + node.port() + " does not answer");
    }
}
