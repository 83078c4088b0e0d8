package io.ottla.connect.link;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.state.ConnectJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One end of the pipes between a node and a worker process. Thread-safe. */
public final class Link {
    private static final Logger log = LoggerFactory.getLogger(Link.class);
    private static final int MAX_QUEUED = 50_000;
    private static final int TIMEOUT_SECONDS = 55;

    private final OutputStream out;
    private final Runnable onBroken;
    private final ExecutorService writer = Threads.pool("connect-link", 1, MAX_QUEUED);
    private final Map<Long, CompletableFuture<Message.Reply>> pending = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private volatile boolean ended;

    /** A link that runs the callback when the other end has stopped reading. */
    public Link(OutputStream out, Runnable onBroken) {
        this.out = out;
        this.onBroken = onBroken;
    }

    /** The bytes of a message. The first line break separates it from any output of native code. */
    public static byte[] encode(Message message) {
        return ("\n" + ConnectJson.tree(message) + "\n").getBytes(UTF_8);
    }

    /** Queues a message. Does not block. */
    public void send(Message message) {
        enqueue(() -> write(encode(message)));
    }

    /** Writes an encoded message on the caller's thread. */
    public synchronized void write(byte[] line) {
        try {
            out.write(line);
            out.flush();
        } catch (IOException e) {
            log.debug("the Connect worker pipe is closed: {}", e.getMessage());
        }
    }

    /** Sends the request that is built for a new id, and waits for the reply. A timeout gives status 500. */
    public Message.Reply ask(LongFunction<Message> request) {
        long id = ids.incrementAndGet();
        CompletableFuture<Message.Reply> reply = new CompletableFuture<>();
        pending.put(id, reply);
        try {
            send(request.apply(id));
            if (ended) {
                failPending();
            }
            return result(reply.completeOnTimeout(
                    failure("Request timed out: no response within " + TIMEOUT_SECONDS + " s"),
                    TIMEOUT_SECONDS,
                    TimeUnit.SECONDS));
        } finally {
            pending.remove(id);
        }
    }

    /** Passes messages to the receiver until the other end closes its pipe. */
    public void read(InputStream in, Consumer<Message> receiver) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode json = ConnectJson.parse(line);
                if (json.has("@class")) {
                    dispatch(ConnectJson.bind(json, Message.class), receiver);
                } else if (!line.isBlank()) {
                    log.info("Connect worker output: {}", line);
                }
            }
        } catch (IOException e) {
            log.debug("cannot read the Connect worker pipe: {}", e.getMessage());
        } finally {
            ended = true;
            failPending();
        }
    }

    /** Closes the outgoing pipe after the queued messages. */
    public void finish() {
        enqueue(() -> Utils.closeQuietly(out, "the Connect worker pipe"));
    }

    private void enqueue(Runnable write) {
        try {
            writer.execute(write);
        } catch (RejectedExecutionException full) {
            onBroken.run();
        }
    }

    private void dispatch(Message message, Consumer<Message> receiver) {
        if (message instanceof Message.Reply reply) {
            Optional.ofNullable(pending.get(reply.id())).ifPresent(waiting -> waiting.complete(reply));
        } else {
            receiver.accept(message);
        }
    }

    private void failPending() {
        pending.values()
                .forEach(reply -> reply.complete(failure("The worker process exited; see the node's log and retry")));
    }

    private static Message.Reply failure(String message) {
        return new Message.Reply(0, 500, ConnectJson.tree(message));
    }
}
