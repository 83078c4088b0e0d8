package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.TestState;
import io.ottla.storage.epoch.EpochStart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import org.apache.kafka.common.protocol.Errors;

/** A share partition on a log of equal batches, with a share coordinator that answers when the test says so. */
final class TestQueue implements SharePartition.Host {
    static final int LOCK_MS = 30_000;
    static final int MAX_BACKOFF_MS = 60_000;

    TestState coordinator = new TestState();
    final List<Receipt> receipts = new ArrayList<>();
    int batchRecords = 10;
    long logEnd = 1_000;
    int deliveryLimit = 5;
    int maxInFlight = 2_000;
    String deadLetterTopic = "";
    LongPredicate deliverable = offset -> true;
    boolean byKey;
    boolean heapHasRoom = true;
    LongFunction<String> keys = _ -> null;
    int backoffMs;
    int httpBackoffMs;
    long writtenBatches;
    long nowMs;
    SharePartition partition;
    private int leaderEpoch;
    private long drawn;

    TestQueue(long startOffset) {
        coordinator.call(new StateRequest.Initialize(TestState.ID, 1, startOffset));
        partition = new SharePartition(TestState.ID, leaderEpoch, this, nowMs);
    }

    @Override
    public DeliveryRules rules() {
        return new DeliveryRules(
                LOCK_MS,
                deliveryLimit,
                maxInFlight,
                false,
                true,
                "latest",
                new LetterRules(deadLetterTopic, false, Optional.empty(), true),
                backoffMs,
                Math.max(backoffMs, httpBackoffMs),
                MAX_BACKOFF_MS,
                byKey);
    }

    @Override
    public boolean hasRoom() {
        return heapHasRoom;
    }

    @Override
    public long wallMs() {
        return 1_800_000_000_000L + nowMs;
    }

    @Override
    public long draw() {
        return ++drawn;
    }

    @Override
    public long resetOffset() {
        return logEnd;
    }

    /** Answers the calls that are due, until there is none. */
    TestQueue sync() {
        while (answerOneCall()) {
            // An answer may make the next call due.
        }
        return this;
    }

    boolean answerOneCall() {
        Optional<StateCall> due = partition.takeCall(nowMs);
        due.ifPresent(call -> writtenBatches += call.request() instanceof StateRequest.Write write
                ? write.state().batches().size()
                : 0);
        due.ifPresent(call -> partition.answered(call, coordinator.call(call.request()), nowMs));
        return due.isPresent();
    }

    void failOver() {
        partition = new SharePartition(TestState.ID, ++leaderEpoch, this, nowMs);
        sync();
    }

    void pass(long ms) {
        nowMs += ms;
        if (partition.nextDeadlineMs() <= nowMs) {
            partition.onTime(nowMs);
        }
    }

    /** Each range as "first-last/count". */
    List<String> fetch(String member, int maxRecords, boolean exact) {
        return fetch(new Demand(member, maxRecords, exact));
    }

    void readKeys() {
        partition.scanKeys(logEnd).ifPresent(scan -> {
            for (long offset = scan.nextOffset(); offset < logEnd; offset++) {
                String key = keys.apply(offset);
                boolean more = scan.note(offset, key == null ? null : key.getBytes(StandardCharsets.UTF_8));
                if (!more || ((offset + 1) % batchRecords == 0 && !scan.wantsMore())) {
                    return;
                }
            }
        });
    }

    List<String> fetch(Demand demand) {
        readKeys();
        Optional<Selection> found = partition.select(demand, logEnd);
        if (found.isEmpty()) {
            return List.of();
        }
        Selection selection = found.get();
        for (long base = selection.nextOffset() / batchRecords * batchRecords;
                base < logEnd && !selection.isFull();
                base += batchRecords) {
            selection.offer(base, base + batchRecords - 1, deliverable.test(base));
        }
        List<Acquired> acquired = partition.acquire(selection, nowMs);
        partition.skip(selection, nowMs);
        return acquired.stream()
                .map(range -> range.first() + "-" + range.last() + "/" + range.deliveryCount())
                .toList();
    }

    /** Sends verdicts, lets them be stored, and returns the answer. */
    Errors say(String member, Acknowledgement... verdicts) {
        partition.acknowledge(member, List.of(verdicts), receipts::add, nowMs);
        sync();
        return receipts.remove(0).error();
    }

    Errors say(String member, long first, long last, AcknowledgementType verdict) {
        return say(member, new Acknowledgement(first, last, verdict));
    }

    DeliveryTally tally() {
        return partition.tally().orElseThrow();
    }

    @Override
    public List<EpochStart> epochs() {
        return List.of();
    }
}
