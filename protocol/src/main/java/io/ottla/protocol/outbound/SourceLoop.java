package io.ottla.protocol.outbound;

import akka.NotUsed;
import akka.stream.Attributes;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.ottla.protocol.mirror.SourceNetwork;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.protocol.outbound.connection.FrameAssembler;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** The stream stage on one connection to a source broker. It stops reading while the link's memory is used up. */
final class SourceLoop extends NodeLoop<ByteString> implements SourceNetwork.Connection {
    private static final Duration CHECK_EVERY = Duration.ofMillis(500);
    private static final Duration MEMORY_RETRY = Duration.ofMillis(5);
    private static final String MEMORY = "memory";

    /** The silence limit within a response, whose memory other connections may be waiting for. */
    private static final int STALL_MS = 10_000;

    private final String clientId;
    private final FrameBuffers buffers;
    private final int timeoutMs;
    private final LongSupplier steadyMs;
    private final Runnable stopped;
    private final AtomicInteger correlationId = new AtomicInteger();
    private final CompletableFuture<AsyncCallback<NotUsed>> started = new CompletableFuture<>();
    private volatile @Nullable Request current;
    private volatile @Nullable Throwable ended;

    private record Request(
            int id, WireCodec codec, ByteString bytes, CompletableFuture<SourceNetwork.Response> response) {}

    SourceLoop(String clientId, FrameBuffers buffers, int timeoutMs, LongSupplier steadyMs, Runnable stopped) {
        this.clientId = clientId;
        this.buffers = buffers;
        this.timeoutMs = timeoutMs;
        this.steadyMs = steadyMs;
        this.stopped = stopped;
    }

    @Override
    public CompletionStage<SourceNetwork.Response> call(ApiMessage message, short version) {
        WireCodec codec = new WireCodec(ApiKeys.forId(message.apiKey()), version);
        int id = correlationId.incrementAndGet();
        Request request = new Request(id, codec, codec.encode(clientId, id, message), new CompletableFuture<>());
        current = request;
        Throwable failure = ended;
        if (failure != null) {
            request.response().completeExceptionally(failure);
        }
        wake();
        return request.response();
    }

    @Override
    public void close() {
        ended = new IOException("the connection was closed");
        wake();
    }

    private void wake() {
        started.thenAccept(callback -> callback.invoke(NotUsed.getInstance()));
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Loop();
    }

    private final class Loop extends Logic {
        private final FrameAssembler frames = new FrameAssembler(buffers, this::isAwaited, this::onResponse);
        private int sentId;
        private long activeAtMs = steadyMs.getAsLong();

        @Override
        public void preStart() {
            AsyncCallback<NotUsed> woken = createAsyncCallback(some -> onWritable());
            started.complete(woken);
            scheduleWithFixedDelay("check", CHECK_EVERY, CHECK_EVERY);
            pull(in);
        }

        @Override
        void onWritable() {
            Throwable closed = ended;
            Request request = current;
            if (closed != null) {
                // Failing aborts the socket. An orderly close would wait for a source that hangs.
                fail(closed);
            } else if (request != null && request.id() != sentId && isAvailable(out)) {
                sentId = request.id();
                activeAtMs = steadyMs.getAsLong();
                push(out, request.bytes());
            }
        }

        @Override
        void onArrival(ByteString arrived) {
            assemble(() -> frames.feed(arrived));
        }

        private void assemble(BooleanSupplier step) {
            activeAtMs = steadyMs.getAsLong();
            try {
                if (step.getAsBoolean()) {
                    pull(in);
                } else {
                    scheduleOnce(MEMORY, MEMORY_RETRY);
                    buffers.onTurn(frames, firingEarly(MEMORY));
                }
            } catch (RuntimeException | OutOfMemoryError failure) {
                fail(new SourceNetwork.UnusableResponseException(failure));
            }
        }

        private boolean isAwaited(int id) {
            Request request = current;
            return request != null && request.id() == id && !request.response().isDone();
        }

        private void onResponse(Frame frame) {
            Request request = Objects.requireNonNull(current);
            ApiMessage body = request.codec().decode(frame.buffer()).body();
            frame.retain();
            if (!request.response().complete(new SourceNetwork.Response(body, frame::retain, frame::release))) {
                frame.release();
            }
        }

        @Override
        public void onTimer(Object timer) {
            if (timer.equals(MEMORY)) {
                assemble(frames::goOn);
            } else if (!isAwaited(correlationId.get())) {
                activeAtMs = steadyMs.getAsLong();
            } else if (steadyMs.getAsLong() - activeAtMs > silenceLimitMs()) {
                fail(new TimeoutException("no response for " + silenceLimitMs() + " ms"));
            }
        }

        private int silenceLimitMs() {
            return frames.holdsMemory() ? Math.min(timeoutMs, STALL_MS) : timeoutMs;
        }

        @Override
        public void postStop() {
            frames.close();
            stopped.run();
            Throwable failure = failureCause().orElseGet(() -> new IOException("the node stops"));
            ended = failure;
            Request request = current;
            if (request != null) {
                request.response().completeExceptionally(failure);
            }
        }
    }
}
