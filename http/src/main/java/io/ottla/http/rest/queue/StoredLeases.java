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
 * Has share partitions turn a member's locks into leases, and forwards workers' verdicts to them. A verdict may go through another node, so
 * this class polls the leaders for the leases that it has granted. That tells a stream when it has room, and whether its worker hangs.
 */
final class StoredLeases {
    private static final long MIN_POLL_INTERVAL_MS = 5;

    /** The longest interval between the polls of a lease whose stream waits for room. */
    private static final long MAX_POLL_INTERVAL_MS = 250;

    private static final long IDLE_POLL_INTERVAL_MS = 2_000;

    /** A lease whose leader does not answer is forgotten so long after its end. */
    private static final long FORGOTTEN_AFTER_MS = 60_000;

    /** A job that a worker gives back waits this long at first, so that a worker which always gives it back still gets the jobs behind it. */
    private static final int UNBEGUN_DELAY_MS = 1_000;

    private final MemberContext member;
    private final LeaseCalls calls;
    private final WaitingRequests leaseRequests;
    private final Function<StoredLease, String> receipts;
    private final SecureRandom random = new SecureRandom();
    private final Map<Place, Granted> granted = new HashMap<>();
    private long nextPollMs = Long.MAX_VALUE;
    private @Nullable HttpError ending;

    private static final class Granted {
        final StoredLease lease;
        final Worker worker;
        final long sinceMs = MemberContext.nowMs();
        long untilMs;
        long polledAtMs = sinceMs;
        boolean polling;

        Granted(StoredLease lease, Worker worker) {
            this.lease = lease;
            this.worker = worker;
            this.untilMs = sinceMs + lease.durationMs();
        }

        /** The interval grows with the lease's age. So the end of a quick job is noticed soon, and a long job costs few polls. */
        long pollAtMs() {
            long pauseMs = worker.parked == null || worker.isClosed()
                    ? IDLE_POLL_INTERVAL_MS
                    : Math.min(
                            MAX_POLL_INTERVAL_MS,
                            Math.max(MIN_POLL_INTERVAL_MS + worker.leases / 2, (polledAtMs - sinceMs) / 4));
            return Math.min(polledAtMs + pauseMs, Math.max(untilMs, polledAtMs + MemberContext.RETRY_MS));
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
            Granted earlier = granted.get(place);
            if (earlier != null) {
                // If the earlier lease has expired, its stream must end before it can get this record again.
                poll(earlier);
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
        var _ = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    // The worker is told the lease less the whole seconds that the grant has taken.
                    long waitedMs = (MemberContext.nowMs() - askedMs) / 1_000 * 1_000;
                    boolean wanted = ending == null && !request.worker.mayHang && !request.worker.probeStopped();
                    List<ConsumerRecord<byte[], byte[]>> leased = new ArrayList<>();
                    for (int i = 0; i < records.size(); i++) {
                        Answer answer = answers.get(i).join();
                        StoredLease lease = leases.get(i).lasting(answer.leftMs());
                        if (answer.status() == Status.TAKEN && wanted && answer.leftMs() > waitedMs) {
                            track(new Granted(lease, request.worker));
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
            request.worker.setUnsentBytes(0);
            leaseRequests.putBack(List.of(request));
        }
    }

    private void giveBack(StoredLease lease) {
        var _ = calls.send(lease, AcknowledgementBatch.UNUSED, LeaseCalls.BY_SETTING, "");
    }

    private void track(Granted lease) {
        lease.worker.leases++;
        Granted earlier = granted.put(lease.lease.place(), lease);
        if (earlier != null) {
            leaseRequests.leaseEnded(earlier.worker, lease.sinceMs);
        }
        nextPollMs = Math.min(nextPollMs, lease.sinceMs + MIN_POLL_INTERVAL_MS);
    }

    /** Completes {@code result} with a renewed lease's duration, otherwise with 0; or with an {@link HttpError}. */
    void sendVerdict(StoredLease lease, Verdict verdict, CompletableFuture<Integer> result) {
        int otherwiseMs = verdict.type() == AcknowledgeType.RENEW ? lease.durationMs() : LeaseCalls.BY_SETTING;
        CompletableFuture<Answer> sent = verdict.begun()
                ? calls.send(lease, verdict.type().id, verdict.durationMs().orElse(otherwiseMs), verdict.reason())
                : calls.send(lease, AcknowledgementBatch.UNUSED, UNBEGUN_DELAY_MS, "");
        var _ = sent.whenComplete((answer, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            onAnswer(lease, answer);
            QueueErrors.of(answer.status())
                    .ifPresentOrElse(result::completeExceptionally, () -> result.complete(answer.leftMs()));
        });
    }

    /** Polls the leases that are due. */
    void step(long nowMs) {
        if (nowMs < nextPollMs) {
            return;
        }
        nextPollMs = granted.isEmpty() ? Long.MAX_VALUE : nowMs + MAX_POLL_INTERVAL_MS;
        for (Granted lease : granted.values()) {
            if (!lease.polling && nowMs >= lease.pollAtMs()) {
                poll(lease);
            } else if (!lease.polling) {
                nextPollMs = Math.min(nextPollMs, Math.max(nowMs + MIN_POLL_INTERVAL_MS, lease.pollAtMs()));
            }
        }
    }

    private void poll(Granted lease) {
        lease.polling = true;
        var _ = calls.send(lease.lease, LeaseCalls.LOOK, LeaseCalls.BY_SETTING, "")
                .whenComplete((answer, failure) -> {
                    lease.polling = false;
                    lease.polledAtMs = MemberContext.nowMs();
                    nextPollMs = Math.min(nextPollMs, lease.pollAtMs());
                    if (failure == null) {
                        onAnswer(lease.lease, answer);
                    } else if (((HttpError) failure).code() != QueueErrors.UNAVAILABLE
                            || lease.polledAtMs > lease.untilMs + FORGOTTEN_AFTER_MS) {
                        onAnswer(lease.lease, new Answer(Status.GONE, 0));
                    }
                });
    }

    private void onAnswer(StoredLease lease, Answer answer) {
        Granted known = granted.get(lease.place());
        boolean refused = answer.status().compareTo(Status.RENEWAL_FORBIDDEN) >= 0;
        if (known == null || known.lease.number() != lease.number() || refused) {
            return;
        }
        if (answer.leftMs() > 0) {
            known.untilMs = MemberContext.nowMs() + answer.leftMs();
            return;
        }
        granted.remove(lease.place());
        if (answer.status() == Status.EXPIRED) {
            leaseRequests.leaseExpired(known.worker);
        }
        leaseRequests.leaseEnded(known.worker, MemberContext.nowMs());
    }

    /** The time until the next poll, but at most this long. */
    long untilDueMs(long mostMs, long nowMs) {
        return nextPollMs == Long.MAX_VALUE ? mostMs : Math.max(0, Math.min(mostMs, nextPollMs - nowMs));
    }

    /** Whether none of the leases that it has given out runs, as far as it knows. */
    boolean isEmpty() {
        return granted.isEmpty();
    }

    /** Fails all open calls, because the user has lost a right. */
    void refuseCalls(HttpError refusal) {
        calls.refuseAll(refusal);
    }

    /** From now on it gives back the leases that no worker has got yet. The others run on. */
    void end(HttpError refusal) {
        ending = refusal;
    }
}
