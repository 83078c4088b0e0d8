package io.ottla.connect.worker;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.offsets.OffsetEntry;
import io.ottla.connect.state.ConnectJson;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.errors.ConnectException;

/** Runs the plugin calls that the node requests. A call that times out is interrupted. */
final class Invocations {
    private static final int TIMEOUT_SECONDS = 60;

    private final ExecutorService pool = Threads.pool("connect-plugin-call", 64, 64);
    private final PluginHost host;
    private final Pipe node;

    Invocations(PluginHost host, Pipe node) {
        this.host = host;
        this.node = node;
    }

    void submit(Message.Invoke request) {
        try {
            Future<?> call = pool.submit(() -> node.send(reply(request)));
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> call.cancel(true));
        } catch (RejectedExecutionException full) {
            node.send(new PipeMessage.Reply(
                    request.id(), 503, ConnectJson.tree("Too many plugin calls are in progress; retry later")));
        }
    }

    private PipeMessage.Reply reply(Message.Invoke request) {
        try {
            return new PipeMessage.Reply(request.id(), 200, ConnectJson.tree(invoke(request)));
        } catch (Throwable failure) {
            int status = switch (request.operation()) {
                case VALIDATE -> 400;
                case DESCRIBE -> failure instanceof ConnectException ? 404 : 500;
                default -> failure instanceof IllegalArgumentException ? 400 : 500;
            };
            String message = failure.getMessage();
            return new PipeMessage.Reply(
                    request.id(),
                    status,
                    ConnectJson.tree(message == null || failure instanceof Error ? failure.toString() : message));
        }
    }

    private Object invoke(Message.Invoke request) {
        String name = request.name();
        Map<String, String> config = request.config();
        JsonNode argument = request.argument();
        return switch (request.operation()) {
            case VALIDATE -> host.validate(config);
            case DESCRIBE -> host.describe(name, argument.asText().isEmpty() ? null : argument.asText());
            case READ_OFFSETS -> Map.of("offsets", host.offsets(name, config));
            case ALTER_OFFSETS ->
                Map.of(
                        "message",
                        host.alterOffsets(name, config, List.of(ConnectJson.bind(argument, OffsetEntry[].class))));
            case RESET_OFFSETS -> Map.of("message", host.resetOffsets(name, config));
            case RESOLVE -> host.resolve(config);
            case FENCE -> {
                host.fenceTasks(name, config, argument.asInt());
                yield Map.of();
            }
        };
    }
}
