package io.ottla.web;

import akka.stream.Attributes;
import akka.stream.BidiShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;

/** Stands next to the socket of one connection. It reports the bytes of both directions to the {@link Footprint}, which may abort it. */
final class WireStage extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    /** Akka's TCP stage buffers 16 KiB, so small responses rarely wait, and little queues up behind them. */
    private static final int SMALL_OUTPUT_BYTES = 4 << 10;

    private final Inlet<ByteString> fromServer = Inlet.create("Wire.fromServer");
    private final Outlet<ByteString> toSocket = Outlet.create("Wire.toSocket");
    private final Inlet<ByteString> fromSocket = Inlet.create("Wire.fromSocket");
    private final Outlet<ByteString> toServer = Outlet.create("Wire.toServer");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromServer, toSocket, fromSocket, toServer);
    private final Footprint footprint;
    private final ConnectionLoad load;
    private final boolean tls;
    private final Runnable onOpen;

    WireStage(Footprint footprint, ConnectionLoad load, boolean tls, Runnable onOpen) {
        this.load = load;
        this.footprint = footprint;
        this.tls = tls;
        this.onOpen = onOpen;
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private int pushedBytes;

        Logic() {
            super(shape);
            setHandlers(fromSocket, toServer, new Direction(fromSocket, toServer) {
                @Override
                public void onPush() {
                    ByteString bytes = grab(fromSocket);
                    footprint.received(bytes.size());
                    load.received(bytes.size());
                    push(toServer, bytes);
                }
            });
            setHandlers(fromServer, toSocket, new Direction(fromServer, toSocket) {
                @Override
                public void onPush() {
                    ByteString bytes = grab(fromServer);
                    pushedBytes = bytes.size();
                    load.sent(pushedBytes);
                    if (pushedBytes > SMALL_OUTPUT_BYTES) {
                        footprint.blocked();
                    }
                    push(toSocket, bytes);
                }

                @Override
                public void onPull() {
                    footprint.written(pushedBytes);
                    super.onPull();
                }
            });
        }

        @Override
        public void preStart() {
            AsyncCallback<String> abort = createAsyncCallback(reason -> failStage(new StreamTcpException(reason)));
            footprint.open(tls, () -> abort.invoke("The connection was closed to make room for others"));
            onOpen.run();
        }

        @Override
        public void postStop() {
            footprint.ended();
        }

        /** Passes one direction on, and ends it without ending the other. */
        private abstract class Direction extends AbstractInOutHandler {
            private final Inlet<ByteString> in;
            private final Outlet<ByteString> out;

            Direction(Inlet<ByteString> in, Outlet<ByteString> out) {
                this.in = in;
                this.out = out;
            }

            @Override
            public void onPull() {
                pull(in);
            }

            @Override
            public void onUpstreamFinish() {
                complete(out);
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
                fail(out, failure);
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                cancel(in, cause);
            }
        }
    }
}
