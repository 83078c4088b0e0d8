package io.ottla.http.rest.v3;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.scaladsl.Framing.FramingException;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;

/** Emits the objects that {@link JsonSplitter} finds. Fails with a {@link FramingException} after the last whole one. */
final class JsonObjects extends GraphStage<FlowShape<ByteString, ByteString>> {
    private final Inlet<ByteString> in = Inlet.create("JsonObjects.in");
    private final Outlet<ByteString> out = Outlet.create("JsonObjects.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final int maxObjectBytes;

    JsonObjects(int maxObjectBytes) {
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

        private void advance() {
            try {
                byte[] object = splitter.next();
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
