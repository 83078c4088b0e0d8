package io.ottla.protocol.outbound.connection;

import akka.stream.Attributes;
import akka.stream.BidiShape;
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
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs in on a connection and then passes everything through. Near the end of a session it holds back the next request, waits
 * for the outstanding responses and logs in again. An idle connection needs no renewal: brokers check the expiry only
 * when a request arrives.
 */
final class LoginStage<T> extends GraphStage<BidiShape<ByteString, ByteString, T, T>> {
    static final int MAX_LOGIN_BYTES = 512 * 1024;
    private static final int RENEW_AT_PERCENT = 80;

    private final Inlet<ByteString> requests = Inlet.create("LoginStage.requests");
    private final Outlet<ByteString> toBroker = Outlet.create("LoginStage.toBroker");
    private final Inlet<T> fromBroker = Inlet.create("LoginStage.fromBroker");
    private final Outlet<T> responses = Outlet.create("LoginStage.responses");
    private final BidiShape<ByteString, ByteString, T, T> shape =
            BidiShape.of(requests, toBroker, fromBroker, responses);

    private final Carrier<T> carrier;
    private final @Nullable SaslMechanism mechanism;
    private final @Nullable Destination destination;
    private final String host;
    private final String hint;
    private final Duration timeout;
    private final Executor blocking;
    private final LongSupplier nanoTime;

    /**
     * The mechanism runs on {@code blocking}, because it derives keys and fetches tokens.
     *
     * @param destination the node of this cluster that must answer; null for a broker of another cluster
     */
    LoginStage(
            Carrier<T> carrier,
            @Nullable SaslMechanism mechanism,
            @Nullable Destination destination,
            String host,
            Duration timeout,
            Executor blocking,
            LongSupplier nanoTime) {
        this.carrier = carrier;
        this.mechanism = mechanism;
        this.destination = destination;
        this.host = host;
        this.hint = destination == null ? ": check that security.protocol matches the listener" : "";
        this.timeout = timeout;
        this.blocking = blocking;
        this.nanoTime = nanoTime;
    }

    @Override
    public BidiShape<ByteString, ByteString, T, T> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private enum Phase {
        LOGGING_IN,
        EVALUATING,
        OPEN
    }

    private final class Logic extends TimerGraphStageLogic {
        private final ClientLogin login = new ClientLogin(mechanism, destination, host);
        private final FrameCounter sent = new FrameCounter();
        private final FrameCounter received = new FrameCounter();
        private Phase phase = Phase.LOGGING_IN;
        private @Nullable ByteString loginRequest;
        private ByteString loginResponse = ByteString.emptyByteString();
        private long loginNanos;

        Logic() {
            super(shape);
            setHandler(requests, new Input());
            setHandler(fromBroker, new Input());
            setHandler(toBroker, new Output());
            setHandler(responses, new Output());
        }

        @Override
        public void preStart() {
            beginLogin(login.start());
        }

        private void beginLogin(ByteString first) {
            scheduleOnce(Phase.LOGGING_IN, timeout);
            continueLogin(Optional.of(first));
        }

        private void continueLogin(Optional<ByteString> next) {
            if (next.isPresent()) {
                phase = Phase.LOGGING_IN;
                loginRequest = next.get();
                loginNanos = nanoTime.getAsLong();
            } else {
                phase = Phase.OPEN;
                cancelTimer(Phase.LOGGING_IN);
            }
            advance();
        }

        private void advance() {
            if (phase == Phase.OPEN) {
                passThrough();
            } else if (phase == Phase.LOGGING_IN) {
                exchangeLogin();
            }
            if (isClosed(responses) && isDrained(requests)) {
                completeStage();
            } else {
                demand(fromBroker);
            }
        }

        private void exchangeLogin() {
            if (loginRequest != null && isAvailable(toBroker)) {
                push(toBroker, loginRequest);
                loginRequest = null;
            }
            if (isAvailable(fromBroker)) {
                loginResponse = loginResponse.concat(carrier.asBytes().apply(grab(fromBroker)));
                evaluateIfComplete();
            }
            if (phase == Phase.LOGGING_IN && isClosed(fromBroker)) {
                failStage(new IOException("the broker closed the connection during the login" + hint));
            }
        }

        private void evaluateIfComplete() {
            if (loginResponse.length() < Integer.BYTES) {
                return;
            }
            ByteBuffer frame = loginResponse.toByteBuffer();
            int length = frame.getInt();
            if (length > MAX_LOGIN_BYTES || length < frame.remaining()) {
                failStage(new IOException("the reply to the login is not a Kafka response" + hint));
            } else if (length == frame.remaining()) {
                phase = Phase.EVALUATING;
                loginResponse = ByteString.emptyByteString();
                AsyncCallback<Optional<ByteString>> evaluated = createAsyncCallback(this::continueLogin);
                AsyncCallback<Throwable> refused = createAsyncCallback(this::failStage);
                blocking.execute(() -> {
                    try {
                        evaluated.invoke(login.next(frame));
                    } catch (RuntimeException e) {
                        refused.invoke(e);
                    }
                });
            }
        }

        private void passThrough() {
            if (isAvailable(fromBroker) && (isAvailable(responses) || isClosed(responses))) {
                carrier.count().accept(received, forward(fromBroker, responses));
            }
            boolean allAnswered = sent.completeFrames() == received.completeFrames();
            if (isDrained(fromBroker) || (isDrained(requests) && allAnswered)) {
                completeStage();
            } else if (isAvailable(toBroker)) {
                if (!isAvailable(requests)) {
                    demand(requests);
                } else if (!mustRenew()) {
                    sent.count(forward(requests, toBroker));
                } else if (allAnswered) {
                    beginLogin(login.handshake());
                }
            }
        }

        private boolean mustRenew() {
            long lifetimeNanos = TimeUnit.MILLISECONDS.toNanos(login.sessionMs());
            return lifetimeNanos > 0
                    && sent.isBetweenFrames()
                    && nanoTime.getAsLong() - loginNanos > lifetimeNanos / 100 * RENEW_AT_PERCENT;
        }

        private <E> E forward(Inlet<E> from, Outlet<E> to) {
            E element = grab(from);
            if (!isClosed(to)) {
                push(to, element);
            }
            return element;
        }

        private void demand(Inlet<?> inlet) {
            if (!isAvailable(inlet) && !hasBeenPulled(inlet)) {
                tryPull(inlet);
            }
        }

        private boolean isDrained(Inlet<?> inlet) {
            return isClosed(inlet) && !isAvailable(inlet);
        }

        @Override
        public void onTimer(Object timer) {
            failStage(new TimeoutException("the login timed out after " + timeout.toMillis() + " ms" + hint));
        }

        private final class Input extends AbstractInHandler {
            @Override
            public void onPush() {
                advance();
            }

            @Override
            public void onUpstreamFinish() {
                advance();
            }
        }

        private final class Output extends AbstractOutHandler {
            @Override
            public void onPull() {
                advance();
            }

            /** After a plain cancellation, the inlet of the same side still delivers the last bytes or the failure. */
            @Override
            public void onDownstreamFinish(Throwable cause) {
                if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                    advance();
                } else {
                    failStage(cause);
                }
            }
        }
    }
}
