package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnections;
import io.ottla.http.rest.queue.state.Leases;
import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The member of a share group through which this node serves one user's workers on one topic. It runs on its own thread.
 *
 * <p>It leaves the group when no worker has waited for 5 s and none of its stored leases runs. It ends when its session's leases have ended
 * too. It forwards verdicts on stored leases without joining the group. A named member stays until it is stopped.
 */
final class QueueMember implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(QueueMember.class);
    private static final String CLIENT_ID = "ottla-rest-queue";
    private static final long IDLE_MS = 5_000;
    private static final long TICK_MS = 50;
    private static final long LEAVE_TIMEOUT_MS = 1_000;

    final QueueId queue;
    final long id;
    final CompletableFuture<Void> whenLeft = new CompletableFuture<>();

    private final RestSettings settings;
    private final Consumer<QueueMember> whenEnded;
    private final WaitingRequests leaseRequests = new WaitingRequests();
    private final Leases<MemberContext.Holder> leases = new Leases<>(
            holder -> leaseRequests.leaseExpired(holder.worker()),
            holder -> leaseRequests.leaseEnded(holder.worker(), MemberContext.nowMs()));

    /** Guarded by this, as are the next two. */
    private final List<Runnable> inbox = new ArrayList<>();

    private @Nullable BrokerConnections polling;
    private boolean ended;
    private volatile boolean stopping;
    private long wantedUntilMs;
    private long neededUntilMs;
    private @Nullable StoredLeases stored;
    private long nextTickMs = Long.MIN_VALUE;

    /** The last error that is not retriable. The next lease request clears it. */
    private @Nullable HttpError refusal;

    QueueMember(QueueId queue, long id, RestSettings settings, Consumer<QueueMember> whenEnded) {
        this.queue = queue;
        this.id = id;
        this.settings = settings;
        this.whenEnded = whenEnded;
    }

    /** Queues a lease request. False if the member has ended. Thread-safe. */
    boolean lease(LeaseRequest leaseRequest) {
        return offer(() -> {
            if (refusal != null) {
                leaseRequests.refuseAll(refusal);
                refusal = null;
            }
            leaseRequests.add(leaseRequest, MemberContext.nowMs());
        });
    }

    /** Queues the acknowledgement of a session's lease. False if the member has ended. Thread-safe. */
    boolean acknowledge(Lease lease, AcknowledgementBatch acknowledgement) {
        return offer(() -> leases.holder(lease, MemberContext.nowMs())
                .ifPresentOrElse(
                        holder -> holder.session().acknowledgements.add(acknowledgement),
                        () -> acknowledgement.refuse(
                                leases.isSuperseded(lease)
                                        ? QueueErrors.leaseOver(
                                                "the record has been delivered again, with another receipt")
                                        : QueueErrors.noLease())));
    }

    /** Queues a verdict on a stored lease. False if the member has ended. Thread-safe. */
    boolean sendVerdict(StoredLease lease, Verdict verdict, CompletableFuture<Integer> result) {
        return offer(() -> {
            neededUntilMs = MemberContext.nowMs() + IDLE_MS;
            if (stored == null) {
                result.completeExceptionally(stopping ? QueueErrors.stopping() : failed());
            } else {
                stored.sendVerdict(lease, verdict, result);
            }
        });
    }

    /** Ends the request of a draining worker that waits for room. False if the member has ended. Thread-safe. */
    boolean unpark(Worker worker) {
        return offer(() -> leaseRequests.unpark(worker, MemberContext.nowMs()));
    }

    /** Makes it leave its group and end. Thread-safe. */
    void stop() {
        stopping = true;
        offer(() -> {});
    }

    private synchronized boolean offer(Runnable task) {
        if (!ended) {
            inbox.add(task);
            if (polling != null && inbox.size() == 1) {
                polling.wakeup();
            }
        }
        return !ended;
    }

    @Override
    public void run() {
        HttpError last = QueueErrors.stopping();
        try (BrokerConnections connections = settings.clients()
                .as(queue.principal())
                .connections(queue.member().orElse(CLIENT_ID))) {
            serve(new MemberContext(queue, Uuid.randomUuid().toString(), connections, leases, this::refuse));
        } catch (RuntimeException failure) {
            log.error(
                    "the member of share group {} for HTTP workers on topic {} has failed",
                    queue.group(),
                    queue.topic(),
                    failure);
            last = failed();
        } finally {
            end();
            runInbox();
            leaseRequests.refuseAll(last);
            whenEnded.accept(this);
            whenLeft.complete(null);
        }
    }

    private void refuse(HttpError error) {
        refusal = error;
        if (stored != null && (error.status() == 401 || error.status() == 403)) {
            stored.refuseCalls(error);
        }
    }

    private static HttpError failed() {
        return HttpError.coded(
                QueueErrors.UNAVAILABLE, "The node's member of the group has failed; the node's log has the cause");
    }

    /** The parts of a member that use its connections. */
    private record Parts(
            TopicLeaders topic, Membership membership, ShareFetcher fetches, LeaseCalls calls, StoredLeases stored) {}

    private Parts assemble(MemberContext member) {
        LeaseCalls calls = new LeaseCalls(member);
        StoredLeases held = new StoredLeases(
                member,
                calls,
                leaseRequests,
                lease -> lease.receipt(settings.peers().leaseKey(), queue));
        ShareFetcher fetches = new ShareFetcher(
                member,
                leaseRequests,
                lease -> new LeaseReceipt(settings.peers().ownId(), id, lease)
                        .text(settings.peers().key(), queue),
                held);
        TopicLeaders topic = new TopicLeaders(member, (topicId, leaders) -> {
            fetches.setLeaders(topicId, leaders);
            calls.setLeaders(topicId, leaders);
        });
        return new Parts(topic, new Membership(member), fetches, calls, held);
    }

    private void serve(MemberContext member) {
        Parts parts = assemble(member);
        stored = parts.stored();
        synchronized (this) {
            polling = member.connections();
        }
        try {
            while (!stopping) {
                runInbox();
                long nowMs = MemberContext.nowMs();
                step(parts, nowMs);
                if (nowMs >= Math.max(wantedUntilMs, neededUntilMs)
                        && leases.isEmpty()
                        && parts.stored().isEmpty()
                        && isQuiet(parts)
                        && endIfIdle()) {
                    return;
                }
                member.connections()
                        .poll(parts.stored().untilDueMs(parts.fetches().untilDueMs(TICK_MS, nowMs), nowMs));
            }
            end();
            runInbox();
            leaveGroup(member, parts);
        } finally {
            end();
            stored = null;
            HttpError last = stopping ? QueueErrors.stopping() : failed();
            parts.stored().end(last);
            parts.calls().refuseAll(last);
            parts.fetches().end(last);
        }
    }

    private static boolean isQuiet(Parts parts) {
        return !parts.fetches().isServing()
                && !parts.fetches().isAcknowledging()
                && parts.calls().isIdle()
                && !parts.membership().isMember();
    }

    /** Sends the waiting verdicts, returns the records that no worker has got, and leaves the group. */
    private void leaveGroup(MemberContext member, Parts parts) {
        parts.stored().end(QueueErrors.stopping());
        parts.fetches().stop();
        for (long untilMs = MemberContext.nowMs() + LEAVE_TIMEOUT_MS;
                !isQuiet(parts) && MemberContext.nowMs() < untilMs; ) {
            parts.fetches().step(MemberContext.nowMs());
            parts.calls().step(MemberContext.nowMs());
            parts.membership().leave();
            member.connections().poll(TICK_MS);
        }
    }

    private void step(Parts parts, long nowMs) {
        ShareFetcher fetches = parts.fetches();
        leases.expire(nowMs);
        fetches.step(nowMs);
        if (refusal != null) {
            leaseRequests.refuseAll(refusal);
            wantedUntilMs = nowMs;
        } else if (leaseRequests.size() > 0 || fetches.isServing()) {
            wantedUntilMs = queue.member().isPresent() ? Long.MAX_VALUE : nowMs + IDLE_MS;
        }
        // It stays in the group while leases run, because a group with members cannot be reset or deleted.
        boolean wanted =
                nowMs < wantedUntilMs || (refusal == null && !parts.stored().isEmpty());
        if (fetches.trouble().isPresent() || parts.calls().needsNewLeaders()) {
            parts.topic().refreshSoon();
        }
        if (wanted || !parts.calls().isIdle()) {
            parts.topic().step(nowMs);
        }
        if (wanted) {
            serveWorkers(parts.topic(), parts.membership(), fetches, nowMs);
        } else {
            fetches.releaseUntaken();
            parts.membership().leave();
        }
        parts.stored().step(nowMs);
        parts.calls().step(nowMs);
    }

    private void serveWorkers(TopicLeaders topic, Membership membership, ShareFetcher fetches, long nowMs) {
        if (topic.exists()) {
            membership.heartbeatIfDue(nowMs);
        }
        Optional<String> unready = topic.trouble().or(membership::trouble);
        if (nowMs >= nextTickMs || leaseRequests.size() == 1) {
            nextTickMs = nowMs + TICK_MS;
            leaseRequests.expire(
                    timeMs -> unready.isEmpty() && fetches.wasEmptyAfter(timeMs),
                    fetches.emptiness(),
                    unready.or(fetches::trouble).or(this::lackOfMemory),
                    nowMs);
        }
        if (topic.exists() && membership.isAssigned()) {
            leaseRequests.joined();
            if (lackOfMemory().isEmpty()) {
                fetches.fetch(nowMs);
            }
        }
    }

    private Optional<String> lackOfMemory() {
        return settings.readMemory().isExhaustedFor(Caller.principal(queue.principal()))
                ? Optional.of("unsent responses fill ottla.rest.consumer.heap.percent")
                : Optional.empty();
    }

    private void runInbox() {
        List<Runnable> tasks;
        synchronized (this) {
            tasks = List.copyOf(inbox);
            inbox.clear();
        }
        tasks.forEach(Runnable::run);
    }

    private synchronized boolean endIfIdle() {
        ended = inbox.isEmpty();
        return ended;
    }

    private synchronized void end() {
        ended = true;
    }
}
