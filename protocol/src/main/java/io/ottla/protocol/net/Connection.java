package io.ottla.protocol.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.ottla.actors.access.Caller;
import io.ottla.actors.reply.WakeUps;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.ClientConnection.Cancellable;
import io.ottla.protocol.net.frames.BadFrameException;
import io.ottla.protocol.net.frames.FrameDecoder;
import io.ottla.protocol.net.frames.ParsedRequest;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.net.frames.UnreadBytes;
import io.ottla.protocol.net.memory.RequestHeap;
import io.ottla.protocol.net.responses.OutdatedSliceException;
import io.ottla.protocol.net.responses.ResponseSender;
import io.ottla.protocol.net.sockets.ChosenReads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection: cuts its bytes into requests, hands each to its handler, and has the answers sent in order.
 *
 * <p>It stops reading while too much is under way: requests unanswered, memory held by the requests of the whole port, or
 * answers that the client does not take.
 *
 * <pre>
 *   SERVING --drain()--> DRAINING --nothing unanswered--+
 *      |                     |                          v
 *      +----closeAfterReplies(), bad bytes----> CLOSING --what is answered is sent--> closed
 * </pre>
 *
 * <p>On a listener with TLS or SASL, its {@link Authentication} decides which requests are served.
 *
 * <p>When a client disconnects, epoll delivers its remaining bytes even if reading is paused. The acks=0 requests among them are still
 * served. Everything that waits to be answered is released at once.
 *
 * <p>Lives on the channel's event loop; public methods may be called from any thread.
 */
final class Connection extends ChannelInboundHandlerAdapter implements ClientConnection {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** A connection may hold half of what requests may hold before no new one is read, but this much in any case. */
    private static final long MIN_BYTES_IN_FLIGHT = 1024 * 1024;

    /** A client that can reach no other node comes back, and needs a moment to read before it is sent elsewhere again. */
    private static final long LEAST_AGE_MS = 2_000;

    private final long openedMs = Uptime.ms();

    private enum Phase {
        SERVING,
        DRAINING,
        CLOSING
    }

    private final PortContext port;
    private final Channel channel;
    private final String id;
    private final ConnectionTasks tasks;
    private final FrameDecoder frames;
    private final ResponseSender responses;
    private final RequestIntake requests;
    private final ConnectionTimers timers;
    private final Motion motion;
    private final long maxBytesInFlight;
    private final UnreadBytes unread;
    private final RequestHeap.Account heap;
    private final LongConsumer chargeHeap;
    private final Misrouting misrouting = new Misrouting();

    private final ConnectedClient client;
    private Caller caller;
    private @Nullable Authentication authentication;
    private Phase phase = Phase.SERVING;
    private volatile boolean hasReservation;
    private volatile boolean ofCluster;
    private boolean disconnected;
    private boolean awaitingPulse;

    Connection(PortContext port, Channel channel, Caller caller, String id) {
        this.port = port;
        this.channel = channel;
        this.caller = caller;
        this.id = id;
        this.client = new ConnectedClient(port.metrics().clients());
        this.tasks = new ConnectionTasks(channel, this::fail);
        this.frames = new FrameDecoder(
                channel.alloc(),
                port.memory(),
                port.settings().largestRequestBytes(),
                () -> tasks.execute(this::resume));
        this.unread = new UnreadBytes(port.memory().leftovers());
        this.heap = port.connections().heap().new Account(() -> tasks.execute(() -> {
            refuse(RequestHeap.FULL);
            close();
        }));
        this.chargeHeap = heap::charge;
        this.responses = new ResponseSender(
                channel, port.metrics(), port.responseMemory(), heap, tasks.guarded(this::progressed));
        this.requests = new RequestIntake(port.metrics(), this, responses);
        this.timers =
                new ConnectionTimers(channel.eventLoop(), channel.eventLoop().ticker()::nanoTime);
        this.motion = new Motion(port, channel);
        this.maxBytesInFlight = Math.max(MIN_BYTES_IN_FLIGHT, port.settings().queuedBytesLimit() / 2);
    }

    /** Requires TLS or SASL. Called before the first read. */
    void secure(SecuredListener listener) {
        authentication = new Authentication(port, channel, this, listener);
        authentication.start();
    }

    Caller caller() {
        return caller;
    }

    @Override
    public ConnectedClient client() {
        return client;
    }

    @Override
    public int clientPort() {
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getPort() : 0;
    }

    /** Whether it is another node's. */
    boolean isOfCluster() {
        return ofCluster || caller.node();
    }

    RequestIntake requests() {
        return requests;
    }

    void identify(Caller authenticated) {
        caller = authenticated;
    }

    @Override
    public void mute(long delayMs) {
        motion.mute();
        client.throttled(delayMs);
        tasks.onEventLoop(() -> schedule(this::unmute, delayMs));
    }

    @Override
    public boolean wasMuted() {
        return motion.wasMuted();
    }

    private void unmute() {
        motion.unmute();
        resume();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Executor eventLoop() {
        return tasks;
    }

    @Override
    public Cancellable schedule(Runnable task, long delayMs) {
        return timers.schedule(tasks.guarded(task), delayMs);
    }

    @Override
    public Cancellable scheduleEvenIfClosed(Runnable task, long delayMs) {
        return timers.scheduleEvenIfClosed(tasks.guarded(task), delayMs);
    }

    @Override
    public Cancellable whenClosed(Runnable task) {
        Runnable guarded = tasks.guarded(task);
        ChannelFutureListener listener = closed -> guarded.run();
        ChannelFuture closing = channel.closeFuture().addListener(listener);
        return () -> {
            var _ = closing.removeListener(listener);
        };
    }

    @Override
    public boolean isOpen() {
        return channel.isActive();
    }

    @Override
    public void closeAfterReplies() {
        tasks.onEventLoop(() -> enter(Phase.CLOSING));
    }

    @Override
    public void sendElsewhere() {
        if (Uptime.ms() - openedMs >= LEAST_AGE_MS) {
            tasks.onEventLoop(() -> enter(Phase.DRAINING));
        }
    }

    @Override
    public void askedWrongLeader(TopicPartition partition, int leader, int leaderEpoch) {
        if (misrouting.refused(partition, leaderEpoch, Uptime.ms())) {
            String reason = "its client keeps asking for " + partition + ", which node " + leader + " leads";
            tasks.onEventLoop(() -> {
                if (phase == Phase.SERVING) {
                    port.warnings().warn(System.nanoTime(), "closing connection " + id + ": " + reason);
                    enter(Phase.DRAINING);
                }
            });
        }
    }

    @Override
    public boolean hasAskedWrongLeader(TopicPartition partition) {
        return misrouting.watches(partition);
    }

    /** Reads no more requests and closes when all those under way are answered. */
    ChannelFuture drain() {
        tasks.onEventLoop(() -> enter(Phase.DRAINING));
        return channel.closeFuture();
    }

    /** Closes at once. */
    ChannelFuture closeNow() {
        close();
        return channel.close();
    }

    /** Closes if nothing has moved for too long, or others wait for memory that it holds. */
    void closeIfIdle(long nowNanos) {
        if (hasReservation) {
            tasks.onEventLoop(() -> closeIfTooSlow(nowNanos));
        }
        if (motion.isWriting()) {
            tasks.onEventLoop(() -> closeIfStill(nowNanos));
        } else {
            closeIfStill(nowNanos);
        }
    }

    /** Since when nothing has moved. A follower's connection is never idle. */
    long stillSinceNanos(long nowNanos) {
        return ofCluster ? nowNanos : motion.lastMovedNanos();
    }

    private void displace() {
        port.metrics().connectionRefused();
        port.warnings()
                .warn(
                        System.nanoTime(),
                        "closing idle connection " + id + ": the heap has no room for more connections");
        close();
    }

    private void closeIfTooSlow(long nowNanos) {
        if (frames.delaysOthers(nowNanos)) {
            refuse("its request arrives too slowly while other requests wait for memory");
        }
    }

    private void closeIfStill(long nowNanos) {
        Motion.Verdict verdict = motion.judge(nowNanos);
        switch (verdict) {
            case FINE -> {}
            case IDLE -> {
                port.metrics().idleConnectionClosed();
                close();
            }
            case UNREAD -> {
                port.warnings().warn(nowNanos, "closing connection " + id + ": " + verdict.reason());
                close();
            }
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.pipeline().get(SslHandler.class) == null) {
            ChosenReads.install(channel, () -> unread.isEmpty() ? frames.bufferToReadInto() : null);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        heap.open();
        port.connections().add(this).forEach(Connection::displace);
        port.metrics().connectionOpened(caller.listener());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        port.metrics().connectionClosed(caller.listener());
        disconnected = true;
        heap.close();
        timers.close();
        responses.close();
        requests.releaseHeld();
        tasks.guarded(this::readRequests).run();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (phase == Phase.SERVING) {
            unread.add(frames.takeInPlace(bytes));
            WakeUps.after(this::readRequests);
        } else {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        motion.received();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            responses.sendAnswered();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
    }

    private void fail(Throwable cause) {
        if (cause instanceof IOException || cause instanceof DecoderException) {
            LOG.debug("connection {} broke", id, cause);
        } else if (cause instanceof OutdatedSliceException) {
            LOG.info("closing connection {}: {}", id, cause.getMessage());
        } else {
            LOG.error("connection {} failed and is closed", id, cause);
        }
        close();
    }

    private void readRequests() {
        try {
            while (!unread.isEmpty() && mayRead()) {
                RequestFrame frame = unread.decode(authentication == null ? frames : authentication.decoder(frames));
                if (frame != null) {
                    handle(frame);
                }
            }
            if (authentication != null && !authentication.isIdentified()) {
                unread.limitBeforeLogin();
            }
        } catch (BadFrameException bad) {
            refuse(String.valueOf(bad.getMessage()));
        }
        hasReservation = frames.hasReservation();
        if (!disconnected) {
            channel.config().setAutoRead(mayRead());
        } else if (!unread.mayComplete(frames) || (authentication != null && !authentication.isAuthenticated())) {
            close();
        } else if (!unread.keepAfterDisconnect()) {
            refuse("its client has disconnected and request memory is full; its last requests are dropped");
        }
    }

    /** A request that has reserved its memory is read to its end, whatever else the connection has in flight. */
    private boolean mayRead() {
        return phase == Phase.SERVING
                && !requests.isHolding()
                && (authentication == null || authentication.mayRead(responses.unfinished()))
                && !frames.awaitsMemory()
                && (disconnected || frames.hasReservation() || isBelowLimits())
                && nodeLives();
    }

    private boolean isBelowLimits() {
        return responses.unfinished() < port.settings().maxRequestsInFlight()
                && responses.unfinishedBytes() < maxBytesInFlight
                && (responses.unfinished() == 0
                        || ofCluster
                        || !port.connections().heap().isCrowded())
                && !motion.isMuted()
                && channel.isWritable();
    }

    /** What is read is served: nothing is, while the node finds out whether the cluster went on without it. */
    private boolean nodeLives() {
        boolean lives = port.stallDetector().lives();
        if (!lives && !awaitingPulse) {
            awaitingPulse = true;
            port.stallDetector().whenItLives(() -> tasks.execute(this::nodeLivesAgain));
        }
        return lives;
    }

    private void nodeLivesAgain() {
        awaitingPulse = false;
        resume();
    }

    void resume() {
        if (phase == Phase.SERVING) {
            readRequests();
        }
    }

    @Override
    public void servesCluster() {
        frames.exemptFromWaiting();
        if (!ofCluster) {
            ofCluster = true;
            heap.close();
        }
    }

    private void handle(RequestFrame frame) {
        try {
            if (authentication != null && !authentication.admits(frame)) {
                return;
            }
            ParsedRequest request = port.parser().parse(frame.bytes(), caller, chargeHeap);
            if (!disconnected || !request.wantsResponse()) {
                requests.handle(request, frame);
            }
        } catch (InvalidRequestException bad) {
            heap.release(heap.assign());
            refuse(String.valueOf(bad.getMessage()));
        } finally {
            frame.release();
        }
    }

    private void refuse(String reason) {
        port.metrics().badRequest();
        port.warnings().warn(System.nanoTime(), "closing connection " + id + ": " + reason);
        tasks.onEventLoop(() -> enter(Phase.CLOSING));
    }

    private void enter(Phase next) {
        if (next.compareTo(phase) > 0) {
            phase = next;
            channel.config().setAutoRead(false);
            releaseUnread();
            responses.sendAnswered();
        }
    }

    /** Requests are done: there may be room for more, or nothing left to wait for. */
    private void progressed() {
        motion.answered(responses.isWriting());
        requests.handleHeld();
        boolean done = switch (phase) {
            case SERVING -> false;
            case DRAINING -> responses.unfinished() == 0;
            case CLOSING -> !responses.hasSomethingToSend();
        };
        if (done) {
            close();
        } else if (phase == Phase.SERVING) {
            readRequests();
        }
    }

    private void close() {
        tasks.onEventLoop(() -> {
            phase = Phase.CLOSING;
            releaseUnread();
            var _ = channel.close();
        });
    }

    private void releaseUnread() {
        requests.releaseHeld();
        unread.release();
        frames.close();
        if (disconnected) {
            port.connections().remove(this);
        }
    }
}
