package io.ottla.http.rest.v3;

import akka.Done;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import akka.util.ByteStringBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Emits future lines in order, and joins those that are ready into one element. Only the oldest line wakes the stream,
 * whereas {@code mapAsync} costs an actor message for each. No line waits for a later one.
 */
final class OrderedLines extends GraphStage<FlowShape<CompletableFuture<ByteString>, ByteString>> {
    private static final int JOINED_BYTES = 32 << 10;

    private final Inlet<CompletableFuture<ByteString>> in = Inlet.create("OrderedLines.in");
    private final Outlet<ByteString> out = Outlet.create("OrderedLines.out");
    private final FlowShape<CompletableFuture<ByteString>, ByteString> shape = FlowShape.of(in, out);
    private final int maxPending;

    OrderedLines(int maxPending) {
        this.maxPending = maxPending;
    }

    @Override
    public FlowShape<CompletableFuture<ByteString>, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final Deque<CompletableFuture<ByteString>> pending = new ArrayDeque<>();
        private final AsyncCallback<Done> oldestReady;
        private boolean awaitingOldest;

        Logic() {
            super(shape);
            oldestReady = createAsyncCallback(done -> pushReadyLines());
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    pending.add(grab(in));
                    advance();
                }

                @Override
                public void onUpstreamFinish() {
                    advance();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    advance();
                }
            });
        }

        private void advance() {
            if (pending.isEmpty() && isClosed(in)) {
                completeStage();
                return;
            }
            if (!awaitingOldest && !pending.isEmpty() && isAvailable(out)) {
                awaitingOldest = true;
                pending.getFirst().whenComplete((line, failure) -> oldestReady.invoke(Done.getInstance()));
            }
            if (pending.size() < maxPending && !isClosed(in) && !hasBeenPulled(in)) {
                pull(in);
            }
        }

        private void pushReadyLines() {
            awaitingOldest = false;
            ByteStringBuilder lines = new ByteStringBuilder();
            while (!pending.isEmpty() && pending.getFirst().isDone() && lines.length() < JOINED_BYTES) {
                // A copy, because Akka would write appended parts to the socket's buffer one by one.
                lines.putBytes(pending.removeFirst().join().toArrayUnsafe());
            }
            push(out, lines.result());
            advance();
        }
    }
}
