package io.ottla.http.rest.queue;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.Futures;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The leases of a named member of a share group. It has a {@link QueueMember} for each topic. Its methods block, and it is not thread-safe. */
public final class NamedMember implements AutoCloseable {
    private static final int MAX_RECORDS = 500;
    private static final long ACKNOWLEDGE_TIMEOUT_MS = 10_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Queues queues;
    private final RestSettings settings;
    private final String principal;
    private final String group;
    private final List<QueueId> topics;

    /** A lease request outlives a short wait, and the next call takes its records. */
    private final Map<QueueId, OpenRequest> openRequests = new LinkedHashMap<>();

    private record OpenRequest(Worker worker, CompletableFuture<List<Held>> answer) {}

    /** A leased record, and when its lease ends by {@link System#nanoTime}. */
    public record Held(LeasedRecord record, long untilNanos) {
        /** Whether its lease has ended. */
        public boolean isOver() {
            return System.nanoTime() - untilNanos >= 0;
        }
    }

    /** It joins its group with the first call. */
    public NamedMember(
            Queues queues,
            RestSettings settings,
            String principal,
            String group,
            String name,
            Collection<String> topics) {
        this.queues = queues;
        this.settings = settings;
        this.principal = principal;
        this.group = group;
        this.topics = topics.stream()
                .distinct()
                .map(topic -> new QueueId(principal, group, topic, Optional.of(name)))
                .toList();
    }

    /** The next records, or none after the wait. Throws an {@link HttpError} that is not retriable. */
    public List<Held> lease(Duration wait) {
        long deadlineMs = MemberContext.nowMs() + wait.toMillis();
        List<Held> leased = answered();
        for (long leftMs = wait.toMillis(); leased.isEmpty() && leftMs >= 0; ) {
            long waitMs = leftMs;
            topics.forEach(queue -> openRequests.computeIfAbsent(queue, _ -> ask(queue, waitMs)));
            await(
                    CompletableFuture.anyOf(openRequests.values().stream()
                            .map(OpenRequest::answer)
                            .toArray(CompletableFuture[]::new)),
                    waitMs);
            leased = answered();
            leftMs = deadlineMs - MemberContext.nowMs() - 1;
        }
        return leased;
    }

    private OpenRequest ask(QueueId queue, long waitMs) {
        Worker worker = queues.worker(queue, Integer.MAX_VALUE, OptionalInt.empty(), () -> false);
        return new OpenRequest(
                worker,
                queues.lease(worker, MAX_RECORDS, waitMs)
                        .thenApply(records ->
                                records.stream().map(NamedMember::held).toList())
                        .exceptionallyCompose(NamedMember::emptyIfRetriable)
                        .toCompletableFuture());
    }

    private static Held held(ConsumerRecord<byte[], byte[]> record) {
        LeasedRecord leased = (LeasedRecord) record;
        return new Held(leased, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(leased.leaseMs()));
    }

    /** Turns a missing topic or leader into an empty result, as Kafka's share consumer does. The result is delayed, so that the caller does not spin. */
    private static CompletableFuture<List<Held>> emptyIfRetriable(Throwable failure) {
        return Futures.unwrap(failure) instanceof HttpError error
                        && (error.code() == QueueErrors.NO_TOPIC || error.code() == QueueErrors.UNAVAILABLE)
                ? new CompletableFuture<List<Held>>()
                        .completeOnTimeout(List.of(), MemberContext.RETRY_MS, TimeUnit.MILLISECONDS)
                : CompletableFuture.failedFuture(failure);
    }

    /** The records of the completed requests. A failed request throws only if no other has records, which would be lost. */
    private List<Held> answered() {
        List<Held> leased = new ArrayList<>();
        for (QueueId queue : topics) {
            OpenRequest one = openRequests.get(queue);
            if (one != null
                    && one.answer().isDone()
                    && (leased.isEmpty() || !one.answer().isCompletedExceptionally())) {
                openRequests.remove(queue);
                one.worker().close();
                failure(one.answer()).ifPresent(refusal -> {
                    throw refusal;
                });
                one.answer().join().stream().filter(held -> !held.isOver()).forEach(leased::add);
            }
        }
        return leased;
    }

    /** Sends the acknowledgements. Returns the error of each partition that has refused one. */
    public Map<TopicPartition, String> acknowledge(Map<LeasedRecord, AcknowledgeType> types) {
        Map<LeasedRecord, CompletableFuture<Integer>> sent = new LinkedHashMap<>();
        types.forEach((record, type) -> sent.put(
                record,
                LeaseReceipt.verified(settings.peers().key(), record.receipt(), principal, group)
                        .map(receipt -> queues.acknowledge(receipt, type).toCompletableFuture())
                        .orElseGet(() -> CompletableFuture.failedFuture(QueueErrors.noLease()))));
        await(CompletableFuture.allOf(sent.values().toArray(CompletableFuture[]::new)), ACKNOWLEDGE_TIMEOUT_MS);
        Map<TopicPartition, String> failures = new HashMap<>();
        sent.forEach((record, result) -> {
            result.completeExceptionally(QueueErrors.unconfirmed("the partition's leader does not answer"));
            failure(result)
                    .ifPresent(refusal -> failures.putIfAbsent(
                            new TopicPartition(record.topic(), record.partition()), refusal.reason()));
        });
        return failures;
    }

    /** Releases the records that it holds, and leaves the group. */
    @Override
    public void close() {
        openRequests.values().forEach(one -> one.worker().close());
        openRequests.clear();
        await(
                CompletableFuture.allOf(topics.stream().map(queues::leave).toArray(CompletableFuture[]::new)),
                CLOSE_TIMEOUT_MS);
    }

    private static void await(CompletableFuture<?> future, long ms) {
        future.handle((result, failure) -> true)
                .completeOnTimeout(false, ms, TimeUnit.MILLISECONDS)
                .join();
    }

    private static Optional<HttpError> failure(CompletableFuture<?> done) {
        return done.handle(
                        (result, failure) -> Optional.ofNullable(failure).map(any -> (HttpError) Futures.unwrap(any)))
                .join();
    }
}
