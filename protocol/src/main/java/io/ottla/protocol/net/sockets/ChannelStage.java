package io.ottla.protocol.net.sockets;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.SubscriptionWithCancelException;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.group.ChannelGroup;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.ResponseReader;
import io.ottla.protocol.outbound.connection.Sockets;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * An outgoing connection as a stream stage: it writes whole requests, and emits their responses. It completes when the peer has
 * closed and everything read is emitted, and when either of its own sides ends.
 */
final class ChannelStage extends GraphStage<FlowShape<ByteString, Delivery>> {
    private static final String CONNECTING = "connecting";

    private final Inlet<ByteString> in = Inlet.create("ChannelStage.toWrite");
    private final Outlet<Delivery> out = Outlet.create("ChannelStage.read");
    private final FlowShape<ByteString, Delivery> shape = FlowShape.of(in, out);
    private final Bootstrap bootstrap;
    private final ChannelGroup group;
    private final Sockets.Target target;
    private final ResponseReader.Memory memory;
    private final Executor resolver;

    /** The channel joins {@code group}. The host name is looked up on {@code resolver}, because that blocks. */
    ChannelStage(
            Bootstrap bootstrap,
            ChannelGroup group,
            Sockets.Target target,
            ResponseReader.Memory memory,
            Executor resolver) {
        this.memory = memory;
        this.bootstrap = bootstrap;
        this.group = group;
        this.target = target;
        this.resolver = resolver;
    }

    @Override
    public FlowShape<ByteString, Delivery> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private final AsyncCallback<OutgoingChannel.Event> events = createAsyncCallback(this::onEvent);
        private final OutgoingChannel channel = new OutgoingChannel(target, group, memory, events::invoke);
        /** Bounded by the requests that were written, and by the size of a login. */
        private final Deque<Delivery> unread = new ArrayDeque<>();

        private boolean peerHasClosed;
        private boolean endsInOrder;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    channel.write(grab(in));
                    demand();
                }

                @Override
                public void onUpstreamFinish() {
                    endsInOrder = true;
                    completeStage();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    emitUnread();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    endsInOrder = cause instanceof SubscriptionWithCancelException.NonFailureCancellation;
                    cancelStage(cause);
                }
            });
        }

        @Override
        public void preStart() {
            scheduleOnce(CONNECTING, target.connectTimeout());
            resolver.execute(() -> channel.connect(bootstrap));
        }

        /** Netty's own time-out does not cover the look-up of the name. */
        @Override
        public void onTimer(Object timer) {
            failStage(new ConnectException("no connection to " + target.host() + ":" + target.port() + " within "
                    + target.connectTimeout().toMillis() + " ms"));
        }

        private void onEvent(OutgoingChannel.Event event) {
            switch (event) {
                case OutgoingChannel.Read read -> {
                    unread.add(read.response());
                    emitUnread();
                }
                case OutgoingChannel.Failed failed -> failStage(failed.cause());
                case OutgoingChannel.Signal.WRITABLE -> {
                    cancelTimer(CONNECTING);
                    demand();
                }
                default -> {
                    peerHasClosed = true;
                    emitUnread();
                }
            }
        }

        private void demand() {
            if (channel.isWritable() && !hasBeenPulled(in)) {
                tryPull(in);
            }
        }

        /** Completes only on demand, because {@link #postStop} releases a response that the next stage has not opened yet. */
        private void emitUnread() {
            if (isAvailable(out)) {
                if (!unread.isEmpty()) {
                    push(out, unread.remove());
                } else if (peerHasClosed) {
                    completeStage();
                }
            }
        }

        @Override
        public void postStop() {
            channel.close(endsInOrder);
        }
    }
}
