package io.ottla.web;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One accepted TCP connection. Akka reads and writes its channel; this class only observes and closes it. Thread-safe. */
final class Connection {
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    final ConnectionLoad load = new ConnectionLoad();

    private final SocketChannel channel;
    private final Footprint footprint;
    private int requests;
    private long deadline;
    private boolean ending;
    /** The principal whose stream it carries. */
    private volatile @Nullable String streaming;

    /** The user whose call a route is working on, or whose response is being sent. */
    private volatile @Nullable String caller;

    private volatile int sendBufferBytes = SendBuffers.SYSTEM_BYTES;
    private volatile boolean upgraded;
    private volatile @Nullable Delivery lastResponse;

    Connection(SocketChannel channel, Footprint footprint, long deadline) {
        this.footprint = footprint;
        this.channel = channel;
        this.deadline = deadline;
    }

    synchronized void requested(Delivery response) {
        requests++;
        lastResponse = response;
    }

    synchronized void answered(long nextDeadline) {
        requests--;
        streaming = null;
        caller = null;
        deadline = nextDeadline;
    }

    /** The end of a stream may be reported after the next request has begun. */
    void streamEnded(Delivery response) {
        if (response.equals(lastResponse)) {
            footprint.become(Footprint.Role.USER);
        }
    }

    void startStreaming(String principal) {
        streaming = principal;
    }

    /** What the kernel may hold for a client that does not read. */
    int sendBufferBytes() {
        return sendBufferBytes;
    }

    /** Shrinks the socket's send buffer, for as long as the connection lasts. */
    void limitSendBuffer(int bytes) {
        if (bytes < sendBufferBytes) {
            try {
                // Linux doubles the value for its own bookkeeping.
                channel.setOption(StandardSocketOptions.SO_SNDBUF, bytes / 2);
                sendBufferBytes = bytes;
            } catch (IOException closed) {
                sendBufferBytes = 0;
            }
        }
    }

    /** From here on the client sends WebSocket frames, not requests. */
    void upgrade() {
        upgraded = true;
    }

    boolean isUpgraded() {
        return upgraded;
    }

    void startCall(String principal) {
        caller = principal;
    }

    Optional<String> caller() {
        return Optional.ofNullable(caller).filter(principal -> isOpen());
    }

    boolean isStreaming() {
        return streaming != null && isOpen();
    }

    Optional<String> streamer() {
        return Optional.ofNullable(streaming).filter(principal -> isOpen());
    }

    Footprint footprint() {
        return footprint;
    }

    /** A stranger's connection makes way for others, so it causes no refusals. */
    boolean isInUse() {
        return footprint.role() != Footprint.Role.STRANGER && isOpen();
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** The channel is closed: a response that is not written yet never will be. */
    void closed() {
        Optional.ofNullable(lastResponse).ifPresent(Delivery::lost);
    }

    /**
     * Whether the client has closed its side. Akka does not read while it waits for a response, so it does not know. A
     * socket that is readable but has no bytes is at its end; the second select rules out that Akka has just read them.
     */
    boolean isClientGone() {
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            return selector.selectNow(key -> {}) > 0
                    && channel.socket().getInputStream().available() == 0
                    && selector.selectNow(key -> {}) > 0;
        } catch (IOException | CancelledKeyException closed) {
            return true;
        }
    }

    /** Shuts down the input when the next request is overdue, and closes the channel if Akka does not. */
    synchronized void endIfLate(long now) throws IOException {
        if (requests > 0 || now - deadline <= 0) {
            return;
        }
        if (ending) {
            channel.close();
        } else {
            ending = true;
            deadline = now + GRACE_NANOS;
            channel.shutdownInput();
        }
    }
}
