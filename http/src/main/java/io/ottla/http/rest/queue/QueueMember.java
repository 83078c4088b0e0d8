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
 * The member of a share group through which this node serves one user's workers on one topic. It runs on its own thread. It leaves the group
 * when no worker has waited for some seconds, and ends when its last lease has ended too. A named member stays until it is stopped.
 */
final class QueueMember implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(QueueMember.class);
    private static final String CLIENT_ID = "ottla-rest-queue";
    private static final long IDLE_MS = 5_000;
    private static final long TICK_MS = 50;
    private static final long FAREWELL_MS = 1_000;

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
    private long nextTickMs = Long.MIN_VALUE;

    /** Set by an error that lasts, until the next lease request comes. */
    private @Nullable HttpError refusal;

    QueueMember(QueueId queue, long id, RestSettings settings, Consumer<QueueMember> whenEnded) {
        this.queue = queue;
        this.id = id;
        this.settings = settings;
        this.whenEnded = whenEnded;
    }

    /** False if the member has ended. Thread-safe. */
    boolean lease(LeaseRequest leaseRequest) {
        return offer(() -> {
            if (refusal != null) {
                leaseRequests.refuseAll(refusal);
                refusal = null;
            }
            leaseRequests.add(leaseRequest, MemberContext.nowMs());
        });
    }

    /** False if the member has ended. Thread-safe. */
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
            serve(new MemberContext(
                    queue, Uuid.randomUuid().toString(), connections, leases, error -> refusal = error));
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

    private static HttpError failed() {
        return HttpError.coded(
                QueueErrors.UNAVAILABLE, "The node's member of the group has failed; the node's log has the cause");
    }

    private void serve(MemberContext member) {
        ShareFetcher fetches = new ShareFetcher(
                member,
                leaseRequests,
                lease -> new LeaseReceipt(settings.peers().ownId(), id, lease)
                        .text(settings.peers().key(), queue));
        TopicLeaders topic = new TopicLeaders(member, fetches::follow);
        Membership membership = new Membership(member);
        synchronized (this) {
            polling = member.connections();
        }
        try {
            while (!stopping) {
                runInbox();
                long nowMs = MemberContext.nowMs();
                step(topic, membership, fetches, nowMs);
                if (nowMs >= wantedUntilMs
                        && leases.isEmpty()
                        && !fetches.isServing()
                        && !fetches.isAcknowledging()
                        && !membership.isMember()
                        && endIfIdle()) {
                    return;
                }
                member.connections().poll(fetches.untilDueMs(TICK_MS, nowMs));
            }
        } finally {
            end();
            fetches.end(stopping ? QueueErrors.stopping() : failed());
        }
        for (long untilMs = MemberContext.nowMs() + FAREWELL_MS;
                membership.isMember() && MemberContext.nowMs() < untilMs; ) {
            membership.leave();
            member.connections().poll(TICK_MS);
        }
    }

    private void step(TopicLeaders topic, Membership membership, ShareFetcher fetches, long nowMs) {
        leases.expire(nowMs);
        fetches.drive(nowMs);
        if (refusal != null) {
            leaseRequests.refuseAll(refusal);
            wantedUntilMs = nowMs;
        } else if (leaseRequests.size() > 0 || fetches.isServing()) {
            wantedUntilMs = queue.member().isPresent() ? Long.MAX_VALUE : nowMs + IDLE_MS;
        }
        if (nowMs >= wantedUntilMs) {
            fetches.releaseUntaken();
            membership.leave();
            return;
        }
        if (fetches.trouble().isPresent()) {
            topic.doubt();
        }
        topic.drive(nowMs);
        if (topic.exists()) {
            membership.stay(nowMs);
        }
        Optional<String> unready = topic.trouble().or(membership::trouble);
        if (nowMs >= nextTickMs || leaseRequests.size() == 1) {
            nextTickMs = nowMs + TICK_MS;
            leaseRequests.expire(
                    timeMs -> unready.isEmpty() && fetches.wasEmptyAfter(timeMs),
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
