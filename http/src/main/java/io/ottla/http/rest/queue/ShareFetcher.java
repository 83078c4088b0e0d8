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
 * <p>Each lease request is served by one fetch at a time, and a fetch asks for no more than its requests want. So every acquired
 * record has a worker. A request cannot wait at several leaders at once. It waits at the leader if there is only one, and
 * otherwise asks them in turn.
 */
final class ShareFetcher {
    private static final int ENOUGH_RECORDS = 500;

    /** After so many decompressed bytes, the rest of a fetch waits for the next round, in which the member checks the node's memory. */
    private static final long ENOUGH_BYTES = 4 << 20;

    /** How long a fetch waits at the leader. It is short, because the member does not notice a client that leaves meanwhile. */
    private static final int MAX_WAIT_MS = 250;

    /** A leader that does not answer its first, empty fetch delays the other leaders for at most this long. */
    private static final long PROBE_TIMEOUT_MS = 2_000;

    private final MemberContext member;
    private final WaitingRequests leaseRequests;
    private final Function<Lease, String> receipts;
    private final StoredLeases stored;
    private final LastDeliveries lastDeliveries;
    private final Map<Node, LeaderSession> sessions = new HashMap<>();
    private final Set<LeaseRequest> served = new HashSet<>();
    private Map<Node, Set<Integer>> leaders = Map.of();
    private Uuid topicId = Uuid.ZERO_UUID;
    private Set<Node> unprobed = new HashSet<>();
    private long probesEndMs = Long.MAX_VALUE;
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

    /** Takes the topic's current id and leaders. It ends the sessions with former leaders, and opens the missing ones. */
    void setLeaders(Uuid id, Map<Node, Set<Integer>> newLeaders) {
        for (LeaderSession session : List.copyOf(sessions.values())) {
            if (!id.equals(topicId) || !newLeaders.containsKey(session.leader)) {
                sessions.remove(session.leader);
                session.end("the topic was deleted, or its partitions have new leaders");
            }
        }
        if (!id.equals(topicId)) {
            unprobed = new HashSet<>(newLeaders.size() > 1 ? newLeaders.keySet() : Set.of());
            probesEndMs = Long.MAX_VALUE;
        }
        topicId = id;
        leaders = newLeaders;
        leaders.keySet()
                .forEach(leader -> sessions.computeIfAbsent(
                        leader, _ -> new LeaderSession(member, id, leader, new FetchBackoff())));
    }

    /** Sends acknowledgements, and replaces sessions that have ended. */
    void step(long nowMs) {
        lastDeliveries.step(nowMs);
        sessions.values().forEach(session -> session.step(nowMs));
        sessions.replaceAll((leader, session) -> session.hasEnded() && nowMs >= session.backoff.dueMs()
                ? new LeaderSession(member, topicId, leader, session.backoff)
                : session);
    }

    /** Fetches for the waiting lease requests. The leaders that last had records share them. Each other leader gets one, as a probe. */
    void fetch(long nowMs) {
        sessions.values().forEach(this::giveOut);
        if (!hasProbedAll(nowMs)) {
            return;
        }
        List<LeaderSession> due = new ArrayList<>(sessions.values());
        due.removeIf(session -> !session.canFetch(nowMs));
        // The shuffle keeps a new member from always asking the same leader first.
        Collections.shuffle(due);
        due.sort(Comparator.comparingLong(session -> session.backoff.dueMs()));
        for (int i = 0; i < due.size() && leaseRequests.size() > 0; i++) {
            LeaderSession session = due.get(i);
            boolean hasRecords = session.backoff.hasRecords();
            List<LeaseRequest> chosen = leaseRequests.next(
                    hasRecords ? Math.max(1, leaseRequests.size() / (due.size() - i)) : 1, ENOUGH_RECORDS);
            if (!chosen.isEmpty()) {
                long waitMs = hasRecords || sessions.size() > 1
                        ? 0
                        : Math.min(MAX_WAIT_MS, chosen.get(0).deadlineMs() - nowMs);
                boolean busy = areAllBusy(chosen, nowMs);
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

    /** Whether no worker could take a record that must run alone. The leader then skips such records. */
    private boolean areAllBusy(List<LeaseRequest> chosen, long nowMs) {
        return !lastDeliveries.mayWait(nowMs)
                && !leaseRequests.hasIdle()
                && chosen.stream().allMatch(request -> request.worker.leases > 0);
    }

    /**
     * A partition chooses where a new group begins at its first fetch. So each of several leaders gets a fetch for no records, before the
     * first record goes out. Otherwise the others would skip what is written while the worker is busy.
     */
    private boolean hasProbedAll(long nowMs) {
        probesEndMs = Math.min(probesEndMs, nowMs + PROBE_TIMEOUT_MS);
        for (LeaderSession session : sessions.values()) {
            if (unprobed.contains(session.leader) && session.isNew() && session.canFetch(nowMs)) {
                session.fetch(
                        Objects.requireNonNull(leaders.get(session.leader)),
                        0,
                        0,
                        false,
                        () -> unprobed.remove(session.leader));
            }
        }
        return nowMs >= probesEndMs
                || sessions.values().stream()
                        .noneMatch(session -> unprobed.contains(session.leader)
                                && session.backoff.trouble().isEmpty());
    }

    private void answered(LeaderSession session, List<LeaseRequest> chosen) {
        chosen.forEach(served::remove);
        leaseRequests.putBack(chosen);
        if (giveOut(session) < ENOUGH_BYTES) {
            // The remaining records were fetched for workers that have gone since.
            session.fetched().release();
        }
    }

    /** Gives the fetched records to waiting lease requests, and returns their size in bytes. */
    private long giveOut(LeaderSession session) {
        FetchedRecords fetched = session.fetched();
        lastDeliveries.step(MemberContext.nowMs());
        long bytes = 0;
        while (!stopping && bytes < ENOUGH_BYTES && fetched.hasNext()) {
            expireEarlierLease(fetched);
            if (fetched.nextMustRunAlone()) {
                ConsumerRecord<byte[], byte[]> record = fetched.next();
                bytes += RecordSize.total(record);
                lastDeliveries.place(new LockedRecords(List.of(record), session, fetched), MemberContext.nowMs());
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
            if (worker.mayHang || fetched.nextMustRunAlone()) {
                break;
            }
            taken.add(fetched.next());
            bytes += RecordSize.total(taken.get(taken.size() - 1));
        }
        if (taken.isEmpty()) {
            leaseRequests.add(leaseRequest, MemberContext.nowMs());
        } else {
            handOver(leaseRequest, new LockedRecords(taken, session, fetched));
        }
        return bytes;
    }

    private void handOver(LeaseRequest leaseRequest, LockedRecords locked) {
        // Twice the size, because the records and their rendered text are in the heap at the same time.
        leaseRequest.worker.setUnsentBytes(
                2 * locked.records().stream().mapToLong(RecordSize::total).sum());
        if (locked.fetch().terms.holdsLeases()) {
            stored.grant(
                    leaseRequest,
                    topicId,
                    locked.records(),
                    place -> locked.session().acknowledgements.add(AcknowledgementBatch.unused(place, place.offset())));
        } else {
            leaseRequest.result.complete(locked.records().stream()
                    .map(record -> leaseOfSession(record, leaseRequest.worker, locked))
                    .toList());
        }
    }

    private ConsumerRecord<byte[], byte[]> leaseOfSession(
            ConsumerRecord<byte[], byte[]> record, Worker worker, LockedRecords locked) {
        FetchedRecords fetched = locked.fetch();
        // The worker is told the lease less the whole seconds that the record has waited here.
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
        lastDeliveries.stopWaiting(MemberContext.nowMs());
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
        return sessions.values().stream().allMatch(session -> session.backoff.wasEmptyAfter(timeMs));
    }

    Emptiness emptiness() {
        return sessions.values().stream()
                .map(session -> session.fetched().terms.emptiness())
                .max(Comparator.naturalOrder())
                .orElse(Emptiness.UNKNOWN);
    }

    /** Stops giving records out. It returns the records of its sessions' leases, so that the node's stop uses up no delivery (G5). */
    void stop() {
        stopping = true;
        releaseUntaken();
        if (member.queue().member().isEmpty()) {
            member.leases()
                    .forEach((place, holder) ->
                            holder.session().acknowledgements.add(AcknowledgementBatch.unused(place, place.offset())));
        }
    }

    Optional<String> trouble() {
        return sessions.values().stream()
                .flatMap(session -> session.backoff.trouble().stream())
                .findFirst();
    }

    /** How long it is until a leader's pause ends, but at most this long. */
    long untilDueMs(long mostMs, long nowMs) {
        return sessions.values().stream()
                .mapToLong(session -> session.backoff.dueMs())
                .filter(dueMs -> dueMs > nowMs)
                .map(dueMs -> dueMs - nowMs)
                .reduce(mostMs, Math::min);
    }

    /** Ends all sessions, and refuses the lease requests that they serve. */
    void end(HttpError refusal) {
        lastDeliveries.stopWaiting(MemberContext.nowMs());
        sessions.values().forEach(session -> session.end(refusal.reason()));
        sessions.clear();
        served.forEach(leaseRequest -> leaseRequest.result.completeExceptionally(refusal));
        served.clear();
    }
}
