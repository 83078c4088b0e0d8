package io.ottla.protocol.net.responses;

import io.ottla.actors.reply.Reply;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.protocol.net.memory.RequestHeap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A request and its response to be. The handler answers it from any thread; the connection sends it from the event loop when
 * its turn has come.
 */
public final class Exchange implements Reply<ApiMessage> {
    private final Request request;
    private final Consumer<Exchange> onAnswer;
    private final AtomicReference<@Nullable ApiMessage> answer = new AtomicReference<>();
    private volatile boolean failed;
    private long heapBytes;
    private ClientLoads.@Nullable Meter meter;

    /**
     * What the response needs to know of its request.
     *
     * @param version the version to answer in
     * @param bytes the length of its frame
     * @param startedNanos when the whole of it was there
     * @param wantsResponse whether the answer is to be sent; it is not for acks=0
     * @param followerFetch whether it is a Fetch from a follower
     */
    public record Request(
            ApiKeys api,
            short version,
            int correlationId,
            int bytes,
            long startedNanos,
            boolean wantsResponse,
            boolean followerFetch) {}

    /** A request without an answer; {@code onAnswer} is told once when it has one, on the answering thread. */
    Exchange(Request request, Consumer<Exchange> onAnswer) {
        this.request = request;
        this.onAnswer = onAnswer;
    }

    @Override
    public void complete(ApiMessage response) {
        if (!tryComplete(response)) {
            SliceRecords.releaseAll(response);
            if (!failed) {
                throw new IllegalStateException(request + " was answered twice");
            }
        }
    }

    /**
     * Answers a request whose handler has failed, unless it is answered already. What the handler has begun may go on: whoever answers
     * later, such as the actor of a partition, has made no mistake.
     */
    public void fail(ApiMessage response) {
        failed = true;
        tryComplete(response);
    }

    private boolean tryComplete(ApiMessage response) {
        if (!answer.compareAndSet(null, response)) {
            return false;
        }
        onAnswer.accept(this);
        return true;
    }

    /** Whether the handler threw an exception. */
    boolean hasFailed() {
        return failed;
    }

    public boolean isAnswered() {
        return answer.get() != null;
    }

    /** The answer, of an exchange that is answered. */
    ApiMessage answer() {
        ApiMessage given = answer.get();
        if (given == null) {
            throw new IllegalStateException(request + " has no answer yet");
        }
        return given;
    }

    /** What it holds in its connection's {@link RequestHeap.Account}. */
    long heapBytes() {
        return heapBytes;
    }

    void holdHeap(long bytes) {
        heapBytes = bytes;
    }

    /** Counts it for this client, once it is answered. */
    public void countFor(ClientLoads.Meter client) {
        meter = client;
    }

    ClientLoads.@Nullable Meter meter() {
        return meter;
    }

    Request request() {
        return request;
    }
}
