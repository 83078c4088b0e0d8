package io.ottla.parts.worker;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.web.Json;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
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

/** One end of the connection between a node and its child JVM: JSON lines on the child's standard input and output. Thread-safe. */
public final class Pipe {
    private static final Logger log = LoggerFactory.getLogger(Pipe.class);
    private static final int MAX_QUEUED = 50_000;
    private static final int TIMEOUT_SECONDS = 55;

    private static final String MESSAGE_START = "{\"@class\"";

    /** Plugins expect doubles in untyped values. */
    private static final ObjectReader READER = Json.mapper()
            .readerFor(PipeMessage.class)
            .without(
                    DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final String peer;
    private final InputStream in;
    private final OutputStream out;
    private final Runnable onBroken;
    private final ExecutorService writer = Threads.pool("ottla-pipe", 1, MAX_QUEUED);
    private final Map<Long, CompletableFuture<PipeMessage.Reply>> pending = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private volatile boolean ended;

    /** The callback runs when the other end has stopped reading. */
    Pipe(String peer, InputStream in, OutputStream out, Runnable onBroken) {
        this.peer = peer;
        this.in = in;
        this.out = out;
        this.onBroken = onBroken;
    }

    /**
     * The child's end. Call it first in {@code main}: it takes standard input and output away from users' code, and shortens the
     * {@link NameCache}.
     */
    public static Pipe toNode() {
        InheritedOptions.takePasswords();
        NameCache.shorten();
        InputStream in = System.in;
        System.setIn(InputStream.nullInputStream());
        System.setOut(System.err);
        return new Pipe(
                "the node",
                in,
                new FileOutputStream(FileDescriptor.out),
                () -> Runtime.getRuntime().halt(1));
    }

    /** The bytes of a message. The first line break separates it from any output of native code. */
    public static byte[] encode(PipeMessage message) {
        return ("\n" + Json.text(message) + "\n").getBytes(UTF_8);
    }

    /** Queues a message. Does not block. */
    public void send(PipeMessage message) {
        enqueue(() -> write(encode(message)));
    }

    /** Writes an encoded message on the caller's thread. */
    public synchronized void write(byte[] line) {
        try {
            out.write(line);
            out.flush();
        } catch (IOException e) {
            log.debug("the pipe to {} is closed: {}", peer, e.getMessage());
        }
    }

    /** Sends the request that is built for a new id, and waits for the reply. A timeout gives status 500. */
    public PipeMessage.Reply ask(LongFunction<PipeMessage> request) {
        long id = ids.incrementAndGet();
        CompletableFuture<PipeMessage.Reply> reply = new CompletableFuture<>();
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
    public void read(Consumer<PipeMessage> receiver) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(MESSAGE_START)) {
                    decode(line).ifPresent(message -> dispatch(message, receiver));
                } else if (!line.isBlank()) {
                    log.info("{} printed: {}", peer, line);
                }
            }
        } catch (IOException e) {
            log.debug("cannot read the pipe from {}: {}", peer, e.getMessage());
        } finally {
            ended = true;
            failPending();
        }
    }

    /** Closes the outgoing pipe after the queued messages. */
    void finish() {
        enqueue(() -> Utils.closeQuietly(out, "the pipe to " + peer));
    }

    private void enqueue(Runnable write) {
        try {
            writer.execute(write);
        } catch (RejectedExecutionException full) {
            onBroken.run();
        }
    }

    private Optional<PipeMessage> decode(String line) {
        try {
            return Optional.of(READER.<PipeMessage>readValue(line));
        } catch (JsonProcessingException e) {
            // The parser's message can quote a secret.
            log.warn("dropped a damaged message from {}: {}", peer, e.getClass().getSimpleName());
            return Optional.empty();
        }
    }

    private void dispatch(PipeMessage message, Consumer<PipeMessage> receiver) {
        if (message instanceof PipeMessage.Reply reply) {
            Optional.ofNullable(pending.get(reply.id())).ifPresent(waiting -> waiting.complete(reply));
        } else {
            receiver.accept(message);
        }
    }

    private void failPending() {
        pending.values()
                .forEach(reply -> reply.complete(failure("The worker process exited; see the node's log and retry")));
    }

    private static PipeMessage.Reply failure(String message) {
        return new PipeMessage.Reply(0, 500, TextNode.valueOf(message));
    }
}
