package io.ottla.protocol.net;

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
import io.ottla.protocol.outbound.Sockets;
import java.net.ConnectException;
import java.util.concurrent.Executor;

/**
 * An outgoing connection as a stream stage: it writes what it is given, and emits what it reads. It completes when the peer has
 * closed and everything read is emitted, and when either of its own sides ends.
 */
final class ChannelStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** The channel is not read while this much waits for demand. */
    private static final int MAX_UNREAD_BYTES = 1024 * 1024;

    private static final String CONNECTING = "connecting";

    private final Inlet<ByteString> in = Inlet.create("ChannelStage.toWrite");
    private final Outlet<ByteString> out = Outlet.create("ChannelStage.read");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Bootstrap bootstrap;
    private final ChannelGroup group;
    private final Sockets.Target target;
    private final Executor resolver;

    /** The channel joins {@code group}. The host name is looked up on {@code resolver}, because that blocks. */
    ChannelStage(Bootstrap bootstrap, ChannelGroup group, Sockets.Target target, Executor resolver) {
        this.bootstrap = bootstrap;
        this.group = group;
        this.target = target;
        this.resolver = resolver;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private final AsyncCallback<OutgoingChannel.Event> events = createAsyncCallback(this::onEvent);
        private final OutgoingChannel channel = new OutgoingChannel(target, group, events::invoke);
        private ByteString unread = ByteString.emptyByteString();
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
            if (event instanceof OutgoingChannel.Read read) {
                unread = unread.concat(read.bytes());
                emitUnread();
            } else if (event instanceof OutgoingChannel.Failed failed) {
                failStage(failed.cause());
            } else if (event == OutgoingChannel.Signal.WRITABLE) {
                cancelTimer(CONNECTING);
                demand();
            } else {
                peerHasClosed = true;
                emitUnread();
            }
        }

        private void demand() {
            if (channel.isWritable() && !hasBeenPulled(in)) {
                tryPull(in);
            }
        }

        private void emitUnread() {
            if (!unread.isEmpty() && isAvailable(out)) {
                push(out, unread);
                unread = ByteString.emptyByteString();
            }
            if (peerHasClosed && unread.isEmpty()) {
                completeStage();
            } else {
                channel.setReading(unread.length() < MAX_UNREAD_BYTES);
            }
        }

        @Override
        public void postStop() {
            channel.close(endsInOrder);
        }
    }
}
