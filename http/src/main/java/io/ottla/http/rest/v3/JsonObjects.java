package io.ottla.http.rest.v3;

import akka.Done;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.scaladsl.Framing.FramingException;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.ottla.web.NoRoomForBody;

/** Emits the objects that {@link JsonSplitter} finds. Fails with a {@link FramingException} or {@link NoRoomForBody} after the last whole one. */
final class JsonObjects extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** An object of ordinary size is not counted, also if it spans chunks. */
    private static final int FREE_BYTES = 16 << 10;

    private final Inlet<ByteString> in = Inlet.create("JsonObjects.in");
    private final Outlet<ByteString> out = Outlet.create("JsonObjects.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final int maxObjectBytes;

    private final Room room;

    /** Counts the unfinished object. */
    interface Room {
        /** {@code refuse} fails the stage, from any thread. */
        void hold(long bytes, Runnable refuse);
    }

    JsonObjects(int maxObjectBytes, Room room) {
        this.room = room;
        this.maxObjectBytes = maxObjectBytes;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final JsonSplitter splitter = new JsonSplitter(maxObjectBytes);

        private final AsyncCallback<Done> noRoom = createAsyncCallback(done -> refuse());
        private long countedBytes;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    splitter.offer(grab(in).toArrayUnsafe());
                    advance();
                }

                @Override
                public void onUpstreamFinish() {
                    if (isAvailable(out)) {
                        advance();
                    }
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    advance();
                }
            });
        }

        /** The stopped stage stays reachable while the rest of the body is discarded. */
        @Override
        public void postStop() {
            splitter.close();
            count(0);
        }

        private void refuse() {
            if (countedBytes > 0) {
                failStage(new NoRoomForBody());
            }
        }

        private void count(long bytes) {
            if (bytes != countedBytes) {
                countedBytes = bytes;
                room.hold(bytes, () -> noRoom.invoke(Done.getInstance()));
            }
        }

        private void advance() {
            try {
                byte[] object = splitter.next();
                count(splitter.heldBytes() > FREE_BYTES ? splitter.heldBytes() : 0);
                if (object != null) {
                    push(out, ByteString.fromArrayUnsafe(object));
                } else if (!isClosed(in)) {
                    pull(in);
                } else if (splitter.isInsideObject()) {
                    failStage(new FramingException("the input ended inside a JSON object"));
                } else {
                    completeStage();
                }
            } catch (FramingException malformed) {
                failStage(malformed); // Akka would log a thrown exception as an error.
            }
        }
    }
}
