package io.ottla.http.rest.kafka;

import io.ottla.limits.fairness.Shares;
import io.ottla.limits.fairness.Turns;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Limits the unacknowledged bytes of each user and topic, and of the node. A topic that accepts no writes, or a throttled
 * user, then fills neither a producer's buffer nor the threads. Users have {@link Shares} of the node's bytes, and take {@link Turns} on its threads. Waiting tasks are limited in time and bytes, because they
 * outlive their connections. Thread-safe.
 */
public final class TopicQuotas {
    static final int WAITING_QUOTAS_PER_TOPIC = 16;
    static final int SENDING_QUOTAS_IN_ALL = 32;
    private static final int WAITING_QUOTAS_IN_ALL = 32;
    private static final int RESERVED_QUOTAS = 4;

    /** The produce dispatcher has more. */
    private static final int THREADS = 16;

    private final long bytesPerTopic;
    private final Duration maxWait;
    private final Executor executor;
    private final Map<Key, Topic> topics = new HashMap<>();
    private final Turns turns = new Turns(THREADS);
    private final Shares allWaiting;
    private final Shares allSending;

    private enum Admission {
        NOW,
        LATER,
        REFUSED
    }

    private record Key(String principal, String topic) {}

    private record Task(long bytes, Runnable start) {}

    private static final class Topic {
        private final Deque<Task> waiting = new ArrayDeque<>();
        private long bytes;
        private long waitingBytes;
    }

    TopicQuotas(long bytesPerTopic, Duration maxWait, Executor executor) {
        this.maxWait = maxWait;
        this.bytesPerTopic = bytesPerTopic;
        this.executor = executor;
        allWaiting = new Shares(WAITING_QUOTAS_IN_ALL * bytesPerTopic, RESERVED_QUOTAS * bytesPerTopic);
        allSending = new Shares(SENDING_QUOTAS_IN_ALL * bytesPerTopic, RESERVED_QUOTAS * bytesPerTopic);
    }

    OfUser of(String principal) {
        return new OfUser(principal);
    }

    /** The quotas of one user. */
    public final class OfUser {
        private final String principal;

        private OfUser(String principal) {
            this.principal = principal;
        }

        /**
         * Starts sending on the calling thread if the topic is below its quota and the user has a turn, and otherwise later on the executor.
         *
         * @return completes when sending has started, with the stage of its result. If the task cannot wait any longer,
         *     that stage fails with a retriable error and nothing is sent.
         */
        public <T> CompletionStage<CompletionStage<T>> start(
                String topic, long bytes, Supplier<CompletionStage<T>> send) {
            return submit(new Key(principal, topic), bytes, send);
        }
    }

    private <T> CompletionStage<CompletionStage<T>> submit(Key key, long bytes, Supplier<CompletionStage<T>> send) {
        CompletableFuture<CompletionStage<T>> started = new CompletableFuture<>();
        long weight = Math.max(1, bytes);
        Supplier<Boolean> start = () -> started.complete(CompletableFuture.completedFuture(send)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> release(key, weight)));
        Task task = new Task(weight, () -> turns.run(key.principal(), executor, start));
        Admission admission = admit(key, task);
        if (admission == Admission.NOW) {
            task.start().run();
        } else if (admission == Admission.REFUSED) {
            started.complete(notSent(key));
        } else {
            started.copy().orTimeout(maxWait.toMillis(), TimeUnit.MILLISECONDS).whenComplete((result, late) -> {
                if (late != null && withdraw(key, task)) {
                    started.complete(notSent(key));
                }
            });
        }
        return started;
    }

    private static <T> CompletionStage<T> notSent(Key key) {
        return CompletableFuture.failedFuture(new TimeoutException(
                "Not sent, because too many records of topic " + key.topic() + " are unacknowledged; retry later"));
    }

    private synchronized Admission admit(Key key, Task task) {
        if (!allSending.hasRoom(key.principal(), task.bytes())) {
            return Admission.REFUSED;
        }
        Topic topic = topics.computeIfAbsent(key, _ -> new Topic());
        if (topic.bytes < bytesPerTopic) {
            topic.bytes += task.bytes();
            allSending.add(key.principal(), task.bytes());
            return Admission.NOW;
        }
        if (topic.waitingBytes >= WAITING_QUOTAS_PER_TOPIC * bytesPerTopic
                || !allWaiting.hasRoom(key.principal(), task.bytes())) {
            return Admission.REFUSED;
        }
        topic.waiting.add(task);
        topic.waitingBytes += task.bytes();
        allWaiting.add(key.principal(), task.bytes());
        return Admission.LATER;
    }

    /** False if the task no longer waits. */
    private synchronized boolean withdraw(Key key, Task task) {
        Topic topic = topics.get(key);
        if (topic == null || !topic.waiting.remove(task)) {
            return false;
        }
        topic.waitingBytes -= task.bytes();
        allWaiting.add(key.principal(), -task.bytes());
        return true;
    }

    private synchronized void release(Key key, long bytes) {
        Topic topic = Objects.requireNonNull(topics.get(key));
        topic.bytes -= bytes;
        allSending.add(key.principal(), -bytes);
        while (topic.bytes < bytesPerTopic && !topic.waiting.isEmpty()) {
            Task next = topic.waiting.getFirst();
            withdraw(key, next);
            topic.bytes += next.bytes();
            allSending.add(key.principal(), next.bytes());
            executor.execute(next.start());
        }
        if (topic.bytes == 0) {
            topics.remove(key);
        }
    }
}
