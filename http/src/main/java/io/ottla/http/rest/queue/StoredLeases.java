package io.ottla.http.rest.queue;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.queue.LeaseCalls.Answer;
import io.ottla.http.rest.queue.LeaseCalls.Status;
import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.endpoint.HttpError;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Has share partitions turn a member's locks into leases, and passes workers' verdicts on to them. Verdicts may come through other nodes,
 * so it asks after the leases that it has given out: a stream needs to know when it has room, and whether its worker hangs.
 */
final class StoredLeases {
    private static final long SOONEST_LOOK_MS = 5;

    /** For a stream that waits for room. */
    private static final long LATEST_LOOK_MS = 250;

    private static final long IDLE_LOOK_MS = 2_000;

    /** A lease whose leader does not answer is forgotten so long after its end. */
    private static final long FORGOTTEN_AFTER_MS = 60_000;

    private final MemberContext member;
    private final LeaseCalls calls;
    private final WaitingRequests leaseRequests;
    private final Function<StoredLease, String> receipts;
    private final SecureRandom random = new SecureRandom();
    private final Map<Place, Given> given = new HashMap<>();
    private long nextLookMs = Long.MAX_VALUE;
    private @Nullable HttpError ending;

    private static final class Given {
        final StoredLease lease;
        final Worker worker;
        final long sinceMs = MemberContext.nowMs();
        long untilMs;
        long lookedAtMs = sinceMs;
        boolean looking;

        Given(StoredLease lease, Worker worker) {
            this.lease = lease;
            this.worker = worker;
            this.untilMs = sinceMs + lease.durationMs();
        }

        /** A quick job's end is noticed soon, and a long one costs few questions. */
        long lookAtMs() {
            long pauseMs = worker.parked == null || worker.isClosed()
                    ? IDLE_LOOK_MS
                    : Math.min(
                            LATEST_LOOK_MS, Math.max(SOONEST_LOOK_MS + worker.leases / 2, (lookedAtMs - sinceMs) / 4));
            return Math.min(lookedAtMs + pauseMs, Math.max(untilMs, lookedAtMs + MemberContext.RETRY_MS));
        }
    }

    StoredLeases(
            MemberContext member,
            LeaseCalls calls,
            WaitingRequests leaseRequests,
            Function<StoredLease, String> receipts) {
        this.member = member;
        this.calls = calls;
        this.leaseRequests = leaseRequests;
        this.receipts = receipts;
    }

    /** Answers a lease request with these locked records, once their leases are stored. {@code unlock} gives a lock back. */
    void grant(
            LeaseRequest request, Uuid topicId, List<ConsumerRecord<byte[], byte[]>> records, Consumer<Place> unlock) {
        long askedMs = MemberContext.nowMs();
        List<StoredLease> leases = new ArrayList<>();
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Place place = FetchedRecords.place(record);
            Given earlier = given.get(place);
            if (earlier != null) {
                // If that lease has expired, its worker must not get this one.
                look(earlier);
            }
            StoredLease lease = new StoredLease(
                    member.queue().topic(), topicId, place, random.nextLong(1, Long.MAX_VALUE), LeaseCalls.BY_SETTING);
            leases.add(lease);
            answers.add(calls.send(lease, LeaseCalls.GRANT, request.worker.leaseMs.orElse(LeaseCalls.BY_SETTING), "")
                    .exceptionally(unconfirmed -> {
                        unlock.accept(place);
                        giveBack(lease);
                        return new Answer(Status.GONE, 0);
                    }));
        }
        var unused = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    // Whole seconds of waiting shorten the lease that the worker is told.
                    long waitedMs = (MemberContext.nowMs() - askedMs) / 1_000 * 1_000;
                    boolean wanted = ending == null && !request.worker.silent && !request.worker.isGone();
                    List<ConsumerRecord<byte[], byte[]>> leased = new ArrayList<>();
                    for (int i = 0; i < records.size(); i++) {
                        Answer answer = answers.get(i).join();
                        StoredLease lease = leases.get(i).lasting(answer.leftMs());
                        if (answer.status() == Status.TAKEN && wanted && answer.leftMs() > waitedMs) {
                            note(new Given(lease, request.worker));
                            leased.add(new LeasedRecord(
                                    records.get(i), receipts.apply(lease), (int) (answer.leftMs() - waitedMs)));
                        } else if (answer.status() == Status.TAKEN) {
                            giveBack(lease);
                        }
                    }
                    answer(request, leased);
                });
    }

    private void answer(LeaseRequest request, List<ConsumerRecord<byte[], byte[]>> leased) {
        if (!leased.isEmpty()) {
            request.result.complete(leased);
        } else if (ending != null) {
            request.result.completeExceptionally(ending);
        } else {
            request.worker.holds(0);
            leaseRequests.putBack(List.of(request));
        }
    }

    private void giveBack(StoredLease lease) {
        var unused = calls.send(lease, AcknowledgementBatch.UNUSED, LeaseCalls.BY_SETTING, "");
    }

    private void note(Given lease) {
        lease.worker.leases++;
        Given earlier = given.put(lease.lease.place(), lease);
        if (earlier != null) {
            leaseRequests.leaseEnded(earlier.worker, lease.sinceMs);
        }
        nextLookMs = Math.min(nextLookMs, lease.sinceMs + SOONEST_LOOK_MS);
    }

    /** Completes {@code result} with a renewed lease's duration, otherwise with 0; or with an {@link HttpError}. */
    void say(StoredLease lease, Verdict verdict, CompletableFuture<Integer> result) {
        int otherwiseMs = verdict.type() == AcknowledgeType.RENEW ? lease.durationMs() : LeaseCalls.BY_SETTING;
        var unused = calls.send(lease, verdict.type().id, verdict.durationMs().orElse(otherwiseMs), verdict.reason())
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                        return;
                    }
                    learn(lease, answer);
                    QueueErrors.of(answer.status())
                            .ifPresentOrElse(result::completeExceptionally, () -> result.complete(answer.leftMs()));
                });
    }

    /** Asks after the leases that are due. */
    void drive(long nowMs) {
        if (nowMs < nextLookMs) {
            return;
        }
        nextLookMs = given.isEmpty() ? Long.MAX_VALUE : nowMs + LATEST_LOOK_MS;
        for (Given lease : given.values()) {
            if (!lease.looking && nowMs >= lease.lookAtMs()) {
                look(lease);
            } else if (!lease.looking) {
                nextLookMs = Math.min(nextLookMs, Math.max(nowMs + SOONEST_LOOK_MS, lease.lookAtMs()));
            }
        }
    }

    private void look(Given lease) {
        lease.looking = true;
        var unused = calls.send(lease.lease, LeaseCalls.LOOK, LeaseCalls.BY_SETTING, "")
                .whenComplete((answer, failure) -> {
                    lease.looking = false;
                    lease.lookedAtMs = MemberContext.nowMs();
                    nextLookMs = Math.min(nextLookMs, lease.lookAtMs());
                    if (failure == null) {
                        learn(lease.lease, answer);
                    } else if (((HttpError) failure).code() != QueueErrors.UNAVAILABLE
                            || lease.lookedAtMs > lease.untilMs + FORGOTTEN_AFTER_MS) {
                        learn(lease.lease, new Answer(Status.GONE, 0));
                    }
                });
    }

    private void learn(StoredLease lease, Answer answer) {
        Given known = given.get(lease.place());
        boolean refused = answer.status().compareTo(Status.RENEWAL_FORBIDDEN) >= 0;
        if (known == null || known.lease.number() != lease.number() || refused) {
            return;
        }
        if (answer.leftMs() > 0) {
            known.untilMs = MemberContext.nowMs() + answer.leftMs();
            return;
        }
        given.remove(lease.place());
        if (answer.status() == Status.EXPIRED) {
            leaseRequests.leaseExpired(known.worker);
        }
        leaseRequests.leaseEnded(known.worker, MemberContext.nowMs());
    }

    /** How long it is until the next question, but at most this long. */
    long untilDueMs(long mostMs, long nowMs) {
        return nextLookMs == Long.MAX_VALUE ? mostMs : Math.max(0, Math.min(mostMs, nextLookMs - nowMs));
    }

    /** Whether none of the leases that it has given out runs, as far as it knows. */
    boolean isEmpty() {
        return given.isEmpty();
    }

    /** The user has lost a right. */
    void refuseCalls(HttpError refusal) {
        calls.refuseAll(refusal);
    }

    /** From now on it gives back the leases that no worker has got yet. The others run on. */
    void end(HttpError refusal) {
        ending = refusal;
    }
}
