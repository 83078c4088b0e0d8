package io.ottla.protocol.outbound;

import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.ottla.protocol.outbound.connection.NodeConnections;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The stream stage on one connection to another node: responses come in, requests go out. */
abstract class NodeLoop<T> extends GraphStage<FlowShape<T, ByteString>> {
    final Inlet<T> in = Inlet.create("NodeLoop.responses");
    final Outlet<ByteString> out = Outlet.create("NodeLoop.requests");
    private final FlowShape<T, ByteString> shape = FlowShape.of(in, out);

    @Override
    public FlowShape<T, ByteString> shape() {
        return shape;
    }

    /** Fails the stage when either direction of the connection ends, and remembers why. */
    abstract class Logic extends TimerGraphStageLogic {
        private @Nullable Throwable broken;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    onArrival(grab(in));
                }

                @Override
                public void onUpstreamFinish() {
                    fail(new IOException("closed by the other side"));
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    fail(failure);
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    onWritable();
                }

                // A connection that breaks may be heard of from either end first.
                @Override
                public void onDownstreamFinish(Throwable cause) {
                    fail(NodeConnections.whyEnded(cause));
                }
            });
        }

        /** Handles what the connection has read. */
        abstract void onArrival(T arrived);

        /** Called when the connection can take a request. */
        abstract void onWritable();

        /** Returns an action for any thread that fires the timer now, if it is still pending. The scheduler's tick is 50 ms. */
        final Runnable firingEarly(Object timer) {
            AsyncCallback<Object> callback = createAsyncCallback(key -> {
                if (isTimerActive(key)) {
                    cancelTimer(key);
                    onTimer(key);
                }
            });
            return () -> callback.invoke(timer);
        }

        final void fail(Throwable failure) {
            broken = failure;
            failStage(failure);
        }

        /** Why the connection broke; empty if it did not. */
        final Optional<Throwable> failureCause() {
            return Optional.ofNullable(broken);
        }
    }
}
