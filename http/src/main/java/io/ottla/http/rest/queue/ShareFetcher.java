package io.ottla.http.rest.queue;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.queue.state.FetchBackoff;
import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;

/**
 * Fetches for a member's lease requests, and gives the records out.
 *
 * <p>Each lease request is served by one fetch at a time, and a fetch asks for no more than its requests want. So no record is
 * acquired for nobody. A request cannot wait at several leaders at once. It waits at the leader if there is only one, and
 * otherwise asks them in turn.
 */
final class ShareFetcher {
    private static final int ENOUGH_RECORDS = 500;

    /** After so many decompressed bytes, the rest of a fetch waits for the next round, in which the member checks the node's memory. */
    private static final long ENOUGH_BYTES = 4 << 20;

    /** Short, because a client that leaves during the wait is not noticed. */
    private static final int MAX_WAIT_MS = 250;

    private final MemberContext member;
    private final WaitingRequests leaseRequests;
    private final Function<Lease, String> receipts;
    private final Map<Node, LeaderSession> sessions = new HashMap<>();
    private final Set<LeaseRequest> served = new HashSet<>();
    private Map<Node, Set<Integer>> leaders = Map.of();
    private Uuid topicId = Uuid.ZERO_UUID;

    ShareFetcher(MemberContext member, WaitingRequests leaseRequests, Function<Lease, String> receipts) {
        this.member = member;
        this.leaseRequests = leaseRequests;
        this.receipts = receipts;
    }

    /** The topic has this id and these leaders now. */
    void follow(Uuid id, Map<Node, Set<Integer>> newLeaders) {
        for (LeaderSession session : List.copyOf(sessions.values())) {
            if (!id.equals(topicId) || !newLeaders.containsKey(session.leader)) {
                sessions.remove(session.leader);
                session.end("the topic was deleted, or its partitions have new leaders");
            }
        }
        topicId = id;
        leaders = newLeaders;
        leaders.keySet()
                .forEach(leader -> sessions.computeIfAbsent(
                        leader, unused -> new LeaderSession(member, id, leader, new FetchBackoff())));
    }

    /** Sends acknowledgements, and replaces sessions that have ended. */
    void drive(long nowMs) {
        sessions.values().forEach(session -> session.drive(nowMs));
        sessions.replaceAll((leader, session) -> session.hasEnded() && nowMs >= session.pace.dueMs()
                ? new LeaderSession(member, topicId, leader, session.pace)
                : session);
    }

    /** A leader that had records gets its share of the lease requests. Another gets one, which finds out whether it has some now. */
    void fetch(long nowMs) {
        sessions.values().forEach(this::giveOut);
        List<LeaderSession> due = new ArrayList<>(sessions.values());
        due.removeIf(session -> !session.canFetch(nowMs));
        // Leaders that are equally due, as all are for a new member, come in no fixed order.
        Collections.shuffle(due);
        due.sort(Comparator.comparingLong(session -> session.pace.dueMs()));
        for (int i = 0; i < due.size() && leaseRequests.size() > 0; i++) {
            LeaderSession session = due.get(i);
            boolean flowing = session.pace.isFlowing();
            List<LeaseRequest> chosen = leaseRequests.next(
                    flowing ? Math.max(1, leaseRequests.size() / (due.size() - i)) : 1, ENOUGH_RECORDS);
            if (!chosen.isEmpty()) {
                long waitMs = flowing || sessions.size() > 1
                        ? 0
                        : Math.min(MAX_WAIT_MS, chosen.get(0).deadlineMs() - nowMs);
                served.addAll(chosen);
                session.fetch(
                        Objects.requireNonNull(leaders.get(session.leader)),
                        chosen.stream().mapToInt(LeaseRequest::wanted).sum(),
                        (int) Math.max(0, waitMs),
                        () -> answered(session, chosen));
            }
        }
    }

    private void answered(LeaderSession session, List<LeaseRequest> chosen) {
        chosen.forEach(served::remove);
        leaseRequests.putBack(chosen);
        if (giveOut(session) < ENOUGH_BYTES) {
            // Whatever is left was for workers that have gone.
            session.fetched().release();
        }
    }

    /** Returns how many bytes it gave. */
    private long giveOut(LeaderSession session) {
        long bytes = 0;
        while (bytes < ENOUGH_BYTES && session.fetched().hasNext()) {
            expireEarlierLease(session.fetched());
            List<LeaseRequest> next = leaseRequests.next(1, 1);
            if (next.isEmpty()) {
                break;
            }
            bytes += give(next.get(0), session);
        }
        return bytes;
    }

    private long give(LeaseRequest leaseRequest, LeaderSession session) {
        FetchedRecords fetched = session.fetched();
        long untilMs = fetched.atMs + fetched.lockMs;
        // Whole seconds of waiting shorten the lease that the worker is told.
        int leaseMs = fetched.lockMs - (int) ((MemberContext.nowMs() - fetched.atMs) / 1_000 * 1_000);
        List<ConsumerRecord<byte[], byte[]>> given = new ArrayList<>();
        long bytes = 0;
        for (int left = leaseRequest.wanted(); left > 0 && bytes < ENOUGH_BYTES && fetched.hasNext(); left--) {
            expireEarlierLease(fetched);
            if (leaseRequest.worker.silent) {
                break;
            }
            ConsumerRecord<byte[], byte[]> record = fetched.next();
            leaseRequest.worker.leases++;
            Lease lease = member.leases()
                    .grant(
                            FetchedRecords.place(record),
                            new MemberContext.Holder(leaseRequest.worker, session),
                            untilMs);
            given.add(new LeasedRecord(record, receipts.apply(lease), leaseMs));
            bytes += RecordSize.total(record);
        }
        // The records and their text exist together.
        leaseRequest.worker.holds(2 * bytes);
        leaseRequest.result.complete(given);
        return bytes;
    }

    /**
     * The leader's lock begins and ends a little before the lease, so a record can come again while its lease seems to run. A record that
     * comes in the first half of its lease has lost the lock in another way, as by a new leader epoch.
     */
    private void expireEarlierLease(FetchedRecords fetched) {
        member.leases().expire(fetched.nextPlace(), MemberContext.nowMs() + fetched.lockMs / 2);
    }

    /** Gives back the records that no worker has taken. The end of a session would cost each a delivery. */
    void releaseUntaken() {
        sessions.values().forEach(session -> session.fetched().release());
    }

    /** Whether a fetch runs for some lease request. */
    boolean isServing() {
        return !served.isEmpty();
    }

    boolean isAcknowledging() {
        return sessions.values().stream().anyMatch(session -> !session.acknowledgements.isEmpty());
    }

    boolean wasEmptyAfter(long timeMs) {
        return sessions.values().stream().allMatch(session -> session.pace.wasEmptyAfter(timeMs));
    }

    Optional<String> trouble() {
        return sessions.values().stream()
                .flatMap(session -> session.pace.trouble().stream())
                .findFirst();
    }

    /** How long it is until a leader's pause ends, but at most this long. */
    long untilDueMs(long mostMs, long nowMs) {
        return sessions.values().stream()
                .mapToLong(session -> session.pace.dueMs())
                .filter(dueMs -> dueMs > nowMs)
                .map(dueMs -> dueMs - nowMs)
                .reduce(mostMs, Math::min);
    }

    /** Ends all sessions, and refuses the lease requests that they serve. */
    void end(HttpError refusal) {
        sessions.values().forEach(session -> session.end(refusal.reason()));
        sessions.clear();
        served.forEach(leaseRequest -> leaseRequest.result.completeExceptionally(refusal));
        served.clear();
    }
}
