package io.ottla.protocol.net.responses;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.ReferenceCounted;
import io.ottla.actors.reply.WakeUps;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.memory.RequestHeap;
import io.ottla.protocol.net.memory.RequestMemory;
import io.ottla.protocol.net.sockets.Transport;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the answers of one connection in the order of its requests. However many answers actors give between two turns of
 * the event loop, they leave in one flush. A client that does not read gets no further answer encoded.
 *
 * <p>Lives on the channel's event loop, but for {@link #answered}.
 */
public final class ResponseSender {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseSender.class);

    private final Channel channel;
    private final RequestMetrics metrics;
    private final RequestMemory memory;
    private final RequestHeap.Account heap;
    private final Runnable onProgress;
    private final ResponseOrderer orderer = new ResponseOrderer();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable sendAnswered = this::sendAnswered;
    private int unfinished;
    private long unfinishedBytes;
    private int beingWritten;
    private boolean hasUnflushedFiles;
    private boolean closed;

    /**
     * A sender for a channel.
     *
     * @param memory what responses of the whole port hold until their clients have taken them
     * @param heap what the connection's requests and responses hold on the heap
     * @param onProgress told on the event loop when requests are done
     */
    public ResponseSender(
            Channel channel,
            RequestMetrics metrics,
            RequestMemory memory,
            RequestHeap.Account heap,
            Runnable onProgress) {
        this.heap = heap;
        this.memory = memory;
        this.channel = channel;
        this.metrics = metrics;
        this.onProgress = onProgress;
    }

    /** A request that came in now: the next response to be sent after those of the earlier ones. */
    public Exchange open(Exchange.Request request) {
        Exchange exchange = new Exchange(request, this::answered);
        exchange.holdHeap(heap.assign());
        orderer.add(exchange);
        unfinished++;
        unfinishedBytes += request.bytes();
        return exchange;
    }

    /** Requests whose response is not handed to the socket yet. */
    public int unfinished() {
        return unfinished;
    }

    /** The frames of the unfinished requests together. */
    public long unfinishedBytes() {
        return unfinishedBytes;
    }

    /** Whether a response is on its way into the socket. */
    public boolean isWriting() {
        return beingWritten > 0;
    }

    /** Whether a request of one of these APIs has no answer yet. */
    public boolean owes(Set<ApiKeys> apis) {
        return orderer.owes(apis);
    }

    /** Whether something could be sent without waiting for any handler. */
    public boolean hasSomethingToSend() {
        return beingWritten > 0 || orderer.hasAnswered();
    }

    /** Sends what is answered, as far as the client takes it. */
    public void sendAnswered() {
        scheduled.set(false);
        if (closed) {
            orderer.removeAnswered(this::discard);
            return;
        }
        boolean wrote = false;
        while (!closed && channel.isWritable() && orderer.hasAnswered()) {
            Exchange next = orderer.pollAnswered();
            if (next != null) {
                wrote |= send(next);
            }
        }
        if (wrote) {
            flush();
        }
        onProgress.run();
    }

    private void flush() {
        if (hasUnflushedFiles) {
            hasUnflushedFiles = false;
            Transport.flushCorked(channel);
        } else {
            channel.flush();
        }
    }

    /** Sends nothing any more: answers are dropped, now and when they come. */
    public void close() {
        closed = true;
        orderer.removeAnswered(this::discard);
    }

    /** Any thread. */
    private void answered(Exchange exchange) {
        WakeUps.soon(() -> scheduleSending(exchange));
    }

    private void scheduleSending(Exchange exchange) {
        if (scheduled.compareAndSet(false, true)) {
            try {
                channel.eventLoop().execute(sendAnswered);
            } catch (RejectedExecutionException portIsClosed) {
                LOG.debug("an answer came after the port was closed: {}", exchange.request(), portIsClosed);
                discard(exchange);
            }
        }
    }

    private void discard(Exchange exchange) {
        SliceRecords.releaseAll(exchange.answer());
    }

    private boolean send(Exchange exchange) {
        if (!exchange.request().wantsResponse()) {
            finished(exchange, 0);
            return false;
        }
        ResponseEncoder.Encoded encoded;
        try {
            int maxCopiedBytes = memory.exhausted() ? 0 : ResponseWriter.MAX_COPIED_BYTES;
            encoded = ResponseEncoder.encode(channel.alloc(), exchange, maxCopiedBytes);
        } catch (RuntimeException | Error failure) {
            // Memory outside of the heap may be short. This response will never come, and no other may take its place.
            if (failure instanceof OutdatedSliceException) {
                LOG.info("closing the connection of {}: {}", exchange.request(), failure.getMessage());
            } else {
                LOG.error("a response could not be written, closing its connection: {}", exchange.request(), failure);
            }
            metrics.of(exchange.request().api()).failed();
            close();
            var _ = channel.close();
            return false;
        }
        write(exchange, encoded);
        return true;
    }

    private void write(Exchange exchange, ResponseEncoder.Encoded encoded) {
        List<ReferenceCounted> parts = encoded.parts();
        long held = bytesInMemory(parts);
        memory.hold(held);
        int last = parts.size() - 1;
        hasUnflushedFiles |= last > 0;
        for (int i = 0; i < last; i++) {
            var _ = channel.write(parts.get(i), channel.voidPromise());
        }
        beingWritten++;
        ChannelFuture _ = channel.write(parts.get(last)).addListener(written -> {
            memory.release(held);
            beingWritten--;
            finished(exchange, encoded.bytes());
            onProgress.run();
        });
    }

    private static long bytesInMemory(List<ReferenceCounted> parts) {
        long bytes = 0;
        for (ReferenceCounted part : parts) {
            bytes += part instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        }
        return bytes;
    }

    private void finished(Exchange exchange, long responseBytes) {
        Exchange.Request request = exchange.request();
        heap.release(exchange.heapBytes());
        unfinished--;
        unfinishedBytes -= request.bytes();
        count(exchange, responseBytes);
    }

    private static boolean hasError(ProduceResponseData response) {
        for (ProduceResponseData.TopicProduceResponse topic : response.responses()) {
            for (ProduceResponseData.PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() != Errors.NONE.code()) {
                    return true;
                }
            }
        }
        return false;
    }

    private void count(Exchange exchange, long responseBytes) {
        Exchange.Request request = exchange.request();
        long nowNanos = System.nanoTime();
        // The Produce handler counts the error codes of its own responses.
        boolean failed = (exchange.answer() instanceof ProduceResponseData produced && !exchange.hasFailed())
                ? hasError(produced)
                : metrics.of(request.api()).countErrors(exchange.answer());
        ClientLoads.Meter client = exchange.meter();
        if (client != null) {
            client.answered(request.bytes(), responseBytes, failed, nowNanos);
        }
        metrics.of(request.api()).completed(request.startedNanos(), nowNanos, request.bytes(), responseBytes);
        if (request.api() == ApiKeys.FETCH) {
            metrics.fetches(request.followerFetch())
                    .completed(request.startedNanos(), nowNanos, request.bytes(), responseBytes);
        }
    }
}
