package io.ottla.http.rest.queue;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.queue.LastDeliveries.Locked;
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

    /** A leader that does not answer its first visit holds the others up for so long. */
    private static final long VISITS_MS = 2_000;

    private final MemberContext member;
    private final WaitingRequests leaseRequests;
    private final Function<Lease, String> receipts;
    private final StoredLeases stored;
    private final LastDeliveries lastDeliveries;
    private final Map<Node, LeaderSession> sessions = new HashMap<>();
    private final Set<LeaseRequest> served = new HashSet<>();
    private Map<Node, Set<Integer>> leaders = Map.of();
    private Uuid topicId = Uuid.ZERO_UUID;
    private Set<Node> unvisited = new HashSet<>();
    private long visitsEndMs = Long.MAX_VALUE;
    private boolean stopping;

    ShareFetcher(
            MemberContext member,
            WaitingRequests leaseRequests,
            Function<Lease, String> receipts,
            StoredLeases stored) {
        this.stored = stored;
        this.member = member;
        this.leaseRequests = leaseRequests;
        this.receipts = receipts;
        this.lastDeliveries = new LastDeliveries(leaseRequests, this::handOver);
    }

    /** The topic has this id and these leaders now. */
    void follow(Uuid id, Map<Node, Set<Integer>> newLeaders) {
        for (LeaderSession session : List.copyOf(sessions.values())) {
            if (!id.equals(topicId) || !newLeaders.containsKey(session.leader)) {
                sessions.remove(session.leader);
                session.end("the topic was deleted, or its partitions have new leaders");
            }
        }
        if (!id.equals(topicId)) {
            unvisited = new HashSet<>(newLeaders.size() > 1 ? newLeaders.keySet() : Set.of());
            visitsEndMs = Long.MAX_VALUE;
        }
        topicId = id;
        leaders = newLeaders;
        leaders.keySet()
                .forEach(leader -> sessions.computeIfAbsent(
                        leader, unused -> new LeaderSession(member, id, leader, new FetchBackoff())));
    }

    /** Sends acknowledgements, and replaces sessions that have ended. */
    void drive(long nowMs) {
        lastDeliveries.drive(nowMs);
        sessions.values().forEach(session -> session.drive(nowMs));
        sessions.replaceAll((leader, session) -> session.hasEnded() && nowMs >= session.pace.dueMs()
                ? new LeaderSession(member, topicId, leader, session.pace)
                : session);
    }

    /** A leader that had records gets its share of the lease requests. Another gets one, which finds out whether it has some now. */
    void fetch(long nowMs) {
        sessions.values().forEach(this::giveOut);
        if (!hasVisitedAll(nowMs)) {
            return;
        }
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
                boolean busy = passesLastDeliveries(chosen, nowMs);
                served.addAll(chosen);
                session.fetch(
                        Objects.requireNonNull(leaders.get(session.leader)),
                        chosen.stream().mapToInt(LeaseRequest::wanted).sum(),
                        (int) Math.max(0, waitMs),
                        busy,
                        () -> answered(session, chosen));
            }
        }
    }

    /** A poll that ends soon gives no other records their turn, because it would take the queue for empty. */
    private boolean passesLastDeliveries(List<LeaseRequest> chosen, long nowMs) {
        boolean allBusy = !lastDeliveries.mayWait(nowMs)
                && !leaseRequests.hasIdle()
                && chosen.stream().allMatch(request -> request.worker.leases > 0);
        long soonMs = nowMs + 3 * LastDeliveries.OTHERS_TURN_MS;
        return allBusy
                || (chosen.stream().allMatch(request -> request.deadlineMs() > soonMs)
                        && lastDeliveries.isOthersTurn(nowMs));
    }

    /**
     * A partition chooses where a new group begins at its first fetch. So each of several leaders gets a fetch for no records, before the
     * first record goes out. Otherwise the others would skip what is written while the worker is busy.
     */
    private boolean hasVisitedAll(long nowMs) {
        visitsEndMs = Math.min(visitsEndMs, nowMs + VISITS_MS);
        for (LeaderSession session : sessions.values()) {
            if (unvisited.contains(session.leader) && session.isNew() && session.canFetch(nowMs)) {
                session.fetch(
                        Objects.requireNonNull(leaders.get(session.leader)),
                        0,
                        0,
                        false,
                        () -> unvisited.remove(session.leader));
            }
        }
        return nowMs >= visitsEndMs
                || sessions.values().stream()
                        .noneMatch(session -> unvisited.contains(session.leader)
                                && session.pace.trouble().isEmpty());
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
        FetchedRecords fetched = session.fetched();
        lastDeliveries.drive(MemberContext.nowMs());
        long bytes = 0;
        while (!stopping && bytes < ENOUGH_BYTES && fetched.hasNext()) {
            expireEarlierLease(fetched);
            if (fetched.nextIsLastDelivery()) {
                ConsumerRecord<byte[], byte[]> record = fetched.next();
                bytes += RecordSize.total(record);
                lastDeliveries.place(new Locked(List.of(record), session, fetched), MemberContext.nowMs());
                continue;
            }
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
        Worker worker = leaseRequest.worker;
        List<ConsumerRecord<byte[], byte[]>> taken = new ArrayList<>();
        long bytes = 0;
        worker.alone = false;
        for (int left = leaseRequest.wanted(); left > 0 && bytes < ENOUGH_BYTES && fetched.hasNext(); left--) {
            expireEarlierLease(fetched);
            if (worker.silent || fetched.nextIsLastDelivery()) {
                break;
            }
            taken.add(fetched.next());
            bytes += RecordSize.total(taken.get(taken.size() - 1));
        }
        if (taken.isEmpty()) {
            leaseRequests.add(leaseRequest, MemberContext.nowMs());
        } else {
            handOver(leaseRequest, new Locked(taken, session, fetched));
        }
        return bytes;
    }

    private void handOver(LeaseRequest leaseRequest, Locked locked) {
        // The records and their text exist together.
        leaseRequest.worker.holds(
                2 * locked.records().stream().mapToLong(RecordSize::total).sum());
        if (locked.fetch().terms.holdsLeases()) {
            stored.grant(
                    leaseRequest,
                    topicId,
                    locked.records(),
                    place ->
                            locked.session().acknowledgements.add(AcknowledgementBatch.release(place, place.offset())));
        } else {
            leaseRequest.result.complete(locked.records().stream()
                    .map(record -> leaseOfSession(record, leaseRequest.worker, locked))
                    .toList());
        }
    }

    private ConsumerRecord<byte[], byte[]> leaseOfSession(
            ConsumerRecord<byte[], byte[]> record, Worker worker, Locked locked) {
        FetchedRecords fetched = locked.fetch();
        // Whole seconds of waiting shorten the lease that the worker is told.
        int leaseMs = fetched.lockMs - (int) ((MemberContext.nowMs() - fetched.atMs) / 1_000 * 1_000);
        worker.leases++;
        Lease lease = member.leases()
                .grant(
                        FetchedRecords.place(record),
                        new MemberContext.Holder(worker, locked.session()),
                        fetched.atMs + fetched.lockMs);
        return new LeasedRecord(record, receipts.apply(lease), leaseMs);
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
        lastDeliveries.release(MemberContext.nowMs());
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

    Emptiness emptiness() {
        return sessions.values().stream()
                .map(session -> session.fetched().terms.emptiness())
                .max(Comparator.naturalOrder())
                .orElse(Emptiness.UNKNOWN);
    }

    /** Gives no more records out. The leases of its sessions end by no fault of their workers, so their deliveries do not count (G5). */
    void stop() {
        stopping = true;
        releaseUntaken();
        if (member.queue().member().isEmpty()) {
            member.leases()
                    .forEach((place, holder) ->
                            holder.session().acknowledgements.add(AcknowledgementBatch.release(place, place.offset())));
        }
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
        lastDeliveries.release(MemberContext.nowMs());
        sessions.values().forEach(session -> session.end(refusal.reason()));
        sessions.clear();
        served.forEach(leaseRequest -> leaseRequest.result.completeExceptionally(refusal));
        served.clear();
    }
}
