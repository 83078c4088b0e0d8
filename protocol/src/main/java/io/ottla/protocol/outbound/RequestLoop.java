package io.ottla.protocol.outbound;

import akka.NotUsed;
import akka.stream.Attributes;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Questions and answers on one connection, any number at a time; answers come in the order of the questions. */
final class RequestLoop extends NodeLoop<Delivery> {
    private static final long ANSWER_TIMEOUT_MS = 30_000;
    private static final long IDLE_MS = 60_000;
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    private final RequestStream stream;

    RequestLoop(RequestStream stream) {
        this.stream = stream;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Loop();
    }

    /** A question that was sent. */
    private record Asked(int correlationId, Call call, long sentMs) {}

    private final class Loop extends Logic {
        private final Departure departure = new Departure(stream.node, stream.image(), stream.nowMs());
        private final Deque<Asked> asked = new ArrayDeque<>();
        private final ErrorStreak errors = new ErrorStreak();
        private int lastCorrelationId;
        private boolean waits = true;
        private long usedMs = stream.nowMs();

        @Override
        void onArrival(Delivery response) {
            try {
                response.open(this::onResponse);
                tryPull(in);
            } catch (RuntimeException failure) {
                fail(failure);
            }
        }

        @Override
        void onWritable() {
            send();
        }

        @Override
        public void preStart() {
            AsyncCallback<NotUsed> called = createAsyncCallback(some -> send());
            stream.attach(called);
            scheduleWithFixedDelay("look", LOOK_EVERY, LOOK_EVERY);
            pull(in);
        }

        @Override
        public void postStop() {
            Throwable failure = failureCause().orElseGet(() -> new IOException("the connection was closed"));
            asked.forEach(each -> each.call().answer().completeExceptionally(failure));
            stream.ended(failureCause());
        }

        private void send() {
            if (!waits && stream.hasWork()) {
                waits = true;
                departure.waitFrom(stream.image(), stream.nowMs());
            }
            Call call = isAvailable(out) ? stream.next() : null;
            if (call != null) {
                lastCorrelationId++;
                usedMs = stream.nowMs();
                asked.add(new Asked(lastCorrelationId, call, usedMs));
                push(out, call.codec().encode(stream.clientId(), lastCorrelationId, call.request()));
            }
        }

        private void onResponse(Frame frame) {
            Asked oldest = asked.poll();
            if (oldest == null) {
                throw new IllegalStateException("an answer to no question");
            }
            waits = !asked.isEmpty() || stream.hasWork();
            departure.waitFrom(stream.image(), stream.nowMs());
            try {
                WireCodec.Response response = oldest.call().codec().decode(frame.buffer());
                if (response.correlationId() != oldest.correlationId()) {
                    throw new IllegalStateException("answer " + response.correlationId() + " instead of " + oldest);
                }
                oldest.call().answer().complete(response.body());
                judge(response.body());
            } catch (RuntimeException failure) {
                oldest.call().answer().completeExceptionally(failure);
                throw failure;
            }
        }

        private void judge(ApiMessage response) {
            Optional<Errors> error = RoutingErrors.ofAll(response);
            if (error.isPresent()) {
                errors.failed("the node answers " + error.get(), stream.nowMs());
            } else {
                errors.succeeded();
                stream.served();
            }
        }

        @Override
        public void onTimer(Object timer) {
            long now = stream.nowMs();
            Asked oldest = asked.peek();
            if (oldest != null && now - oldest.sentMs() > ANSWER_TIMEOUT_MS) {
                fail(new TimeoutException("no answer for " + ANSWER_TIMEOUT_MS + " ms"));
            } else if (waits) {
                departure.find(stream.image(), now, stream.silenceMs()).ifPresent(why -> fail(new IOException(why)));
            } else if (now - usedMs > IDLE_MS) {
                completeStage();
            }
        }
    }
}
