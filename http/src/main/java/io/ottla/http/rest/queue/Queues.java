package io.ottla.http.rest.queue;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.fairness.Shares;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.HttpError;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The queues that this node serves to HTTP workers. It connects with the first call. Thread-safe. */
public final class Queues implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final RestSettings settings;
    private final Shares shares;
    private final CallPool descriptions =
            new CallPool("ottla-rest-queue-describe", 4, 200, "This node describes too many queues; retry");
    private final SecureRandom random = new SecureRandom();
    private final Map<QueueId, QueueMember> byQueue = new HashMap<>();
    private final Map<Long, QueueMember> byId = new HashMap<>();
    private boolean closed;

    /** Starts no member until the first call. */
    public Queues(RestSettings settings) {
        this.settings = settings;
        this.shares = new Shares(settings.maxInstances());
    }

    /**
     * Creates a worker. The caller closes it.
     *
     * @param maxLeases it gets no more records while it holds so many
     * @param leaseMs how long its leases are to last, where the partitions hold them
     * @param hasLeft whether its client has closed the connection; must not block
     */
    public Worker worker(QueueId queue, int maxLeases, OptionalInt leaseMs, BooleanSupplier hasLeft) {
        return new Worker(
                queue, maxLeases, leaseMs, hasLeft, settings.readMemory().account(Caller.principal(queue.principal())));
    }

    /** The threads of the calls that describe queues. */
    public CallPool descriptions() {
        return descriptions;
    }

    /** Completes when the node has joined the worker's group, and fails as {@link #lease} does. */
    public CompletionStage<?> join(Worker worker) {
        return lease(worker, 0, 0);
    }

    /**
     * Leases records to a worker, which has one lease request at a time. The result comes on the member's thread, which must not be held.
     *
     * @return {@link LeasedRecord}s, or none after the wait; fails with an {@link HttpError}
     */
    public CompletionStage<List<ConsumerRecord<byte[], byte[]>>> lease(Worker worker, int maxRecords, long waitMs) {
        LeaseRequest leaseRequest = new LeaseRequest(worker, maxRecords, waitMs);
        worker.setUnsentBytes(0);
        offer(worker.queue, member -> member.lease(leaseRequest), leaseRequest.result);
        return leaseRequest.result;
    }

    /** Gives the worker no more records. Its open lease request ends soon, without any. */
    public synchronized void drain(Worker worker) {
        worker.drain();
        QueueMember member = byQueue.get(worker.queue);
        var _ = member != null && member.unpark(worker);
    }

    /** Sends a verdict to the lease's partition; see {@link StoredLeases#sendVerdict}. */
    CompletionStage<Integer> sendVerdict(String principal, String group, StoredLease lease, Verdict verdict) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        offer(
                new QueueId(principal, group, lease.topic()),
                member -> member.sendVerdict(lease, verdict, result),
                result);
        return result;
    }

    /** Offers a task to the queue's member, and starts one if necessary. {@code result} fails if the node may start no further member. */
    private synchronized void offer(QueueId queue, Predicate<QueueMember> takes, CompletableFuture<?> result) {
        QueueMember known = byQueue.get(queue);
        if (known != null && takes.test(known)) {
            return;
        }
        if (closed) {
            result.completeExceptionally(QueueErrors.stopping());
        } else if (!shares.tryTake(Caller.principal(queue.principal()))) {
            LimitRefusals.REST_MEMBERS.add();
            result.completeExceptionally(
                    HttpError.coded(
                            QueueErrors.TOO_MANY,
                            "This node serves " + byId.size()
                                    + " combinations of user, share group and topic, and you have your share of ottla.rest.consumer.max.instances; retry, or use another node"));
        } else {
            QueueMember member = new QueueMember(queue, random.nextLong() >>> 1, settings, this::forget);
            var _ = takes.test(member);
            Thread thread = new Thread(member, "ottla-rest-queue");
            thread.setDaemon(true);
            thread.start();
            byQueue.put(member.queue, member);
            byId.put(member.id, member);
        }
    }

    private synchronized void forget(QueueMember member) {
        byQueue.remove(member.queue, member);
        byId.remove(member.id);
        shares.add(Caller.principal(member.queue.principal()), -1);
        notifyAll();
    }

    /** Acknowledges a lease of this node; see {@link AcknowledgementBatch#result}. */
    synchronized CompletionStage<Integer> acknowledge(LeaseReceipt receipt, AcknowledgeType type) {
        AcknowledgementBatch acknowledgement = AcknowledgementBatch.of(receipt.lease(), type);
        QueueMember member = byId.get(receipt.member());
        if (member == null || !member.acknowledge(receipt.lease(), acknowledgement)) {
            acknowledgement.refuse(QueueErrors.noLease());
        }
        return acknowledgement.result();
    }

    /** Gives the queue's leased records back, and leaves its group. */
    synchronized CompletableFuture<Void> leave(QueueId queue) {
        QueueMember member = byQueue.remove(queue);
        if (member == null) {
            return CompletableFuture.completedFuture(null);
        }
        member.stop();
        return member.whenLeft;
    }

    /** Gives back the records that its sessions hold, and leaves the groups. Stored leases run on. */
    @Override
    public synchronized void close() {
        closed = true;
        descriptions.close();
        byId.values().forEach(QueueMember::stop);
        long untilMs = MemberContext.nowMs() + CLOSE_TIMEOUT_MS;
        try {
            for (long leftMs = CLOSE_TIMEOUT_MS;
                    !byId.isEmpty() && leftMs > 0;
                    leftMs = untilMs - MemberContext.nowMs()) {
                wait(leftMs);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
