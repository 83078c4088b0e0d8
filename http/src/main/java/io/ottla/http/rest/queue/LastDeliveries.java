package io.ottla.http.rest.queue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds workers for records on their last delivery, which go only to a worker that holds nothing else (G5). If all workers are busy, one
 * stream gets no records until its leases have ended. A stream with long jobs is not kept waiting: the record goes back, and the next
 * attempt comes later and lasts longer. A wait may outlast the record's lock. The stream then fetches the record again when it is idle.
 */
final class LastDeliveries {
    private static final long FIRST_WAIT_MS = 1_000;

    /** The longest lease. */
    private static final long LONGEST_WAIT_MS = 12 * 3_600_000;

    /** The pause after an attempt, and the next attempt, are so many times its length. */
    private static final int FACTOR = 4;

    /** After an outage, many records may be on their last delivery. When they have had the workers for so long, the others get a turn. */
    private static final long TURN_MS = 5_000;

    /** Long enough for a fetch from each leader. */
    static final long OTHERS_TURN_MS = 300;

    private static final long NEVER = Long.MAX_VALUE;

    private final WaitingRequests leaseRequests;
    private final BiConsumer<LeaseRequest, Locked> handOver;

    /** By the stream that waits for the record. */
    private final Map<Worker, Kept> kept = new LinkedHashMap<>();

    /** The stream that still waits after its record has gone back. */
    private @Nullable Drain drain;

    private long turnSinceMs = NEVER;
    private long othersTurnUntilMs = Long.MIN_VALUE;
    private long waitMs = FIRST_WAIT_MS;
    private long pausedUntilMs = Long.MIN_VALUE;

    /** Records that one fetch of a session has locked. */
    record Locked(List<ConsumerRecord<byte[], byte[]>> records, LeaderSession session, FetchedRecords fetch) {}

    private record Kept(Locked locked, long sinceMs, long untilMs) {}

    private record Drain(Worker worker, long sinceMs) {}

    LastDeliveries(WaitingRequests leaseRequests, BiConsumer<LeaseRequest, Locked> handOver) {
        this.leaseRequests = leaseRequests;
        this.handOver = handOver;
    }

    /** Whether a stream may begin to wait for such a record. */
    boolean mayWait(long nowMs) {
        return kept.isEmpty() && drain == null && nowMs >= pausedUntilMs;
    }

    /** Whether fetches must pass such records now, although a worker could take them. */
    boolean isOthersTurn(long nowMs) {
        if (nowMs - TURN_MS >= turnSinceMs) {
            turnSinceMs = NEVER;
            othersTurnUntilMs = nowMs + OTHERS_TURN_MS;
        }
        return nowMs < othersTurnUntilMs;
    }

    /** Gives one such record to an idle worker, keeps it for a busy one, or gives it back. */
    void place(Locked locked, long nowMs) {
        if (giveToIdle(locked)) {
            return;
        }
        // A leader that does not know Ottla's terms would send the record again at once.
        boolean mustWait = !locked.fetch().terms.areTold();
        List<LeaseRequest> busy = mustWait || mayWait(nowMs) ? leaseRequests.next(1, 1) : List.of();
        if (busy.isEmpty()) {
            giveBack(locked);
            return;
        }
        long lockEndMs = locked.fetch().atMs + locked.fetch().lockMs / 2;
        Worker worker = busy.get(0).worker;
        kept.put(worker, new Kept(locked, nowMs, mustWait ? lockEndMs : Math.min(lockEndMs, nowMs + waitMs)));
        worker.alone = true;
        leaseRequests.add(busy.get(0), nowMs);
    }

    private boolean giveToIdle(Locked locked) {
        Optional<LeaseRequest> idle = leaseRequests.nextIdle();
        idle.ifPresent(request -> {
            Kept own = kept.remove(request.worker);
            if (own != null && !own.locked().equals(locked)) {
                giveBack(own.locked());
            }
            Drain needless = drain;
            drain = null;
            if (needless != null && !needless.worker().equals(request.worker)) {
                resume(needless.worker(), MemberContext.nowMs());
            }
            waitMs = FIRST_WAIT_MS;
            turnSinceMs = Math.min(turnSinceMs, MemberContext.nowMs());
            request.worker.alone = true;
            handOver.accept(request, locked);
        });
        return idle.isPresent();
    }

    /** Gives the kept records to workers that have become idle, and ends the waits that are over. */
    void drive(long nowMs) {
        for (Worker worker : List.copyOf(kept.keySet())) {
            Kept one = kept.get(worker);
            if (one == null) {
                continue;
            }
            if (nowMs >= one.untilMs() || one.locked().session().hasEnded()) {
                giveBack(one.locked());
                kept.remove(worker);
                if (drain == null && one.locked().fetch().terms.areTold()) {
                    drain = new Drain(worker, one.sinceMs());
                } else {
                    resume(worker, nowMs);
                }
            } else if (giveToIdle(one.locked()) && kept.containsKey(worker)) {
                resume(worker, nowMs);
            }
        }
        if (drain != null) {
            endIfOver(drain, nowMs);
        }
    }

    private void endIfOver(Drain waiting, long nowMs) {
        Worker worker = waiting.worker();
        long lastedMs = nowMs - waiting.sinceMs();
        if (worker.leases == 0 || !worker.alone || worker.isClosed()) {
            drain = null;
            leaseRequests.unpark(worker, nowMs);
        } else if (lastedMs >= waitMs) {
            waitMs = Math.min(LONGEST_WAIT_MS, FACTOR * waitMs);
            pausedUntilMs = nowMs + FACTOR * lastedMs;
            drain = null;
            resume(worker, nowMs);
        }
    }

    /** Gives back all kept records. */
    void release(long nowMs) {
        if (drain != null) {
            resume(drain.worker(), nowMs);
            drain = null;
        }
        for (Worker worker : List.copyOf(kept.keySet())) {
            giveBack(Objects.requireNonNull(kept.get(worker)).locked());
            resume(worker, nowMs);
        }
    }

    private void resume(Worker worker, long nowMs) {
        kept.remove(worker);
        worker.alone = false;
        leaseRequests.unpark(worker, nowMs);
    }

    private static void giveBack(Locked locked) {
        if (!locked.session().hasEnded()) {
            locked.records()
                    .forEach(record -> locked.session()
                            .acknowledgements
                            .add(AcknowledgementBatch.release(FetchedRecords.place(record), record.offset())));
        }
    }
}
