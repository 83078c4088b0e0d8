package io.ottla.protocol.outbound;

import akka.NotUsed;
import akka.stream.Attributes;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ottla.protocol.outbound.connection.Delivery;
import io.ottla.protocol.outbound.connection.Frame;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The fetch loop of one connection: responses in, requests out. Usually one fetch is parked on the leader's node. When
 * followers have an update, the next fetch is pipelined behind it, which completes the parked one.
 *
 * <pre>
 *   tcp --responses--&gt; FetchLoop --requests--&gt; tcp
 *                      |      ^
 *             followers append, and say where to go on
 * </pre>
 */
final class FetchLoop extends NodeLoop<Delivery> {
    private static final int MAX_OUTSTANDING = 2;

    /** Replica state with the broker's epoch, topic ids, diverging epochs. */
    private static final WireCodec FETCH = new WireCodec(ApiKeys.FETCH, (short) 18);

    /**
     * Maximum delay of the next fetch, so that followers still appending can join it. It uses the event loop's
     * timer: the actor system's ticks are several times as long, and acknowledgements wait for this.
     */
    private static final Duration MAX_FETCH_DELAY = Duration.ofMillis(10);

    private static final Duration LOOK_FOR_SILENCE_EVERY = Duration.ofSeconds(1);

    private final LeaderStream stream;

    FetchLoop(LeaderStream stream) {
        this.stream = stream;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Loop(inheritedAttributes
                .getAttribute(Sockets.Timers.class)
                .orElseThrow()
                .loop());
    }

    private enum Timer {
        RETRY,
        SILENCE
    }

    /** A request that is not answered yet. */
    private record Outstanding(int correlationId, long number, long sentMs) {}

    private final class Loop extends Logic {
        private final FetchPlan plan = stream.plan();
        private final FollowerLimits limits = stream.limits();
        private final ScheduledExecutorService timers;
        private final Deque<Outstanding> outstanding = new ArrayDeque<>();
        private final ErrorStreak errors = new ErrorStreak();
        private int lastCorrelationId;
        private boolean loggedIn;
        private boolean inSession;
        private boolean patient;
        private long patientUntilNanos;
        private boolean patienceTimerSet;
        private @Nullable AsyncCallback<NotUsed> patienceTimer;
        private long retryAtMs;
        private final long openedMs = stream.nowMs();

        Loop(ScheduledExecutorService timers) {
            this.timers = timers;
        }

        @Override
        void onArrival(Delivery response) {
            try {
                response.open(this::onResponse);
            } catch (RuntimeException failure) {
                fail(failure);
                return;
            }
            tryPull(in);
            fetchIfDue();
        }

        @Override
        void onWritable() {
            loggedIn = true;
            fetchIfDue();
        }

        @Override
        public void preStart() {
            plan.startSession();
            patienceTimer = createAsyncCallback(fired -> onPatienceTimer());
            AsyncCallback<NotUsed> wishes = createAsyncCallback(some -> onFollowerUpdates());
            stream.attach(wishes);
            scheduleWithFixedDelay(Timer.SILENCE, LOOK_FOR_SILENCE_EVERY, LOOK_FOR_SILENCE_EVERY);
            pull(in);
            onFollowerUpdates();
        }

        @Override
        public void postStop() {
            stream.ended(failureCause());
        }

        private void onFollowerUpdates() {
            stream.takeWishes(limits.pauseMs());
            retryWhenDue();
            fetchIfDue();
        }

        private void onResponse(Frame frame) {
            WireCodec.Response response = FETCH.decode(frame.buffer());
            FetchResponseData body = (FetchResponseData) response.body();
            Outstanding request = outstanding.poll();
            if (request == null || request.correlationId() != response.correlationId()) {
                throw new IllegalStateException("response " + response.correlationId() + " to no request: " + request);
            }
            Errors error = Errors.forCode(body.errorCode());
            if (error != Errors.NONE) {
                throw error.exception("the leader's node refused a fetch: " + error);
            }
            stream.answered();
            plan.answered(request.number(), body, frame, stream.nowMs(), limits.pauseMs());
            inSession = plan.isInSession();
            retryWhenDue();
            Optional<String> refusal = plan.refusalOfAll();
            if (refusal.isPresent()) {
                errors.failed(refusal.get(), stream.nowMs());
            } else {
                errors.succeeded();
                stream.served();
            }
        }

        private void fetchIfDue() {
            if (plan.isEmpty() && !mustReportRemovedPartitions()) {
                completeStage();
                return;
            }
            if (!isAvailable(out) || !mayFetch()) {
                return;
            }
            if (plan.isAppending() && waitsForFollowers()) {
                return;
            }
            patient = false;
            fetch();
            if (plan.isEmpty()) {
                completeStage();
            }
        }

        /** Whether the next fetch is still delayed. Successive fetches share one timer. */
        private boolean waitsForFollowers() {
            long nowNanos = System.nanoTime();
            if (!patient) {
                patient = true;
                patientUntilNanos = nowNanos + MAX_FETCH_DELAY.toNanos();
            }
            long leftNanos = patientUntilNanos - nowNanos;
            AsyncCallback<NotUsed> timer = patienceTimer;
            if (leftNanos > 0 && !patienceTimerSet && timer != null) {
                patienceTimerSet = true;
                Future<?> _ =
                        timers.schedule(() -> timer.invoke(NotUsed.getInstance()), leftNanos, TimeUnit.NANOSECONDS);
            }
            return leftNanos > 0;
        }

        private void onPatienceTimer() {
            patienceTimerSet = false;
            fetchIfDue();
        }

        /** Whether the leader's node has yet to hear that the last of its followers is gone: it would count on it. */
        private boolean mustReportRemovedPartitions() {
            return inSession
                    && plan.hasNews()
                    && (outstanding.size() < MAX_OUTSTANDING
                            || stream.silentSinceMs().isEmpty());
        }

        /** One fetch is always under way; a second one only to say something, as soon as there is a session to say it in. */
        private boolean mayFetch() {
            return outstanding.isEmpty()
                    ? inSession || plan.hasNews()
                    : inSession && outstanding.size() < MAX_OUTSTANDING && plan.hasNews();
        }

        private void fetch() {
            lastCorrelationId++;
            outstanding.add(new Outstanding(lastCorrelationId, plan.nextNumber(), stream.nowMs()));
            push(out, FETCH.encode(stream.clientId(), lastCorrelationId, plan.nextRequest(stream.self(), limits)));
        }

        /**
         * Retries the partitions whose back-off has expired, and sets a timer for the next. A timer that is set stays, unless something is due sooner: were it set
         * anew with every answer, it would not fire as long as other partitions are busy.
         */
        private void retryWhenDue() {
            long nowMs = stream.nowMs();
            plan.retry(nowMs);
            plan.nextRetryMs().ifPresent(dueMs -> {
                if (!isTimerActive(Timer.RETRY) || dueMs < retryAtMs) {
                    retryAtMs = dueMs;
                    scheduleOnce(Timer.RETRY, Duration.ofMillis(Math.max(1, dueMs - nowMs)));
                }
            });
        }

        @Override
        public void onTimer(Object timer) {
            if (timer == Timer.SILENCE) {
                plan.withdrawFromStalled();
                failIfSilent();
                fetchIfDue();
            } else if (timer == Timer.RETRY) {
                retryWhenDue();
                fetchIfDue();
            }
        }

        private void failIfSilent() {
            Outstanding oldest = outstanding.peek();
            if (oldest == null && loggedIn) {
                return;
            }
            long heardMs = Math.max(openedMs, stream.heardMs());
            long sinceMs = oldest == null ? heardMs : Math.max(oldest.sentMs(), heardMs);
            long silenceMs = stream.nowMs() - sinceMs;
            if (silenceMs > limits.maxWaitMs()) {
                stream.silent(sinceMs + limits.maxWaitMs());
            }
            if (silenceMs > limits.timeoutMs()) {
                fail(new TimeoutException("no answer for " + limits.timeoutMs() + " ms"));
            }
        }
    }
}
