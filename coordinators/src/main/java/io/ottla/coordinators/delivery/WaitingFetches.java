package io.ottla.coordinators.delivery;

import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Emptiness;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.storage.LogView;
import io.ottla.storage.disk.StorageException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fetches that wait at one share partition, the oldest first. Used by its actor alone. */
final class WaitingFetches {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingFetches.class);

    /** After so many attempts, the actor's other messages get their turn. */
    private static final int MAX_ATTEMPTS = 16;

    /** A partition at its limit is stalled when it has finished no record for so long. */
    private static final long FULL_FOR_MS = 60_000;

    private final SharePartitionHandle handle;
    private final RecordPicker picker;

    /** By member, which has one fetch at a time. */
    private final Map<String, ShareFetch> fetches = new LinkedHashMap<>();

    private Optional<Stall> stall = Optional.empty();
    private long finished = -1;
    private long movedAtMs;

    WaitingFetches(SharePartitionHandle handle, RecordPicker picker) {
        this.handle = handle;
        this.picker = picker;
    }

    void add(ShareFetch fetch) {
        FetchBudget budget = fetch.budget();
        if (budget != null) {
            remove(budget.demand().member());
            fetches.put(budget.demand().member(), fetch);
        }
    }

    void remove(String member) {
        fetches.remove(member);
    }

    boolean isEmpty() {
        return fetches.isEmpty();
    }

    /** Fills fetches while there are records. Returns whether it must be called again although nothing changes. */
    boolean serve(LogView log, DeliveryRules rules) {
        int attempts = 0;
        for (Iterator<ShareFetch> waiting = fetches.values().iterator(); waiting.hasNext(); ) {
            ShareFetch fetch = waiting.next();
            RecordPicker.Result result = fill(fetch, log, rules);
            while (result == RecordPicker.Result.AGAIN && ++attempts < MAX_ATTEMPTS) {
                result = fill(fetch, log, rules);
            }
            if (result != RecordPicker.Result.DONE) {
                return result == RecordPicker.Result.AGAIN;
            }
            if (fetch.budget() == null || fetch.hasResultOf(handle.id)) {
                waiting.remove();
            }
        }
        return false;
    }

    private RecordPicker.Result fill(ShareFetch fetch, LogView log, DeliveryRules rules) {
        FetchBudget budget = fetch.budget();
        if (budget == null || budget.isUsedUp() || fetch.hasResultOf(handle.id)) {
            return RecordPicker.Result.DONE;
        }
        try {
            RecordPicker.Result result = picker.fill(fetch, budget, log, rules);
            stall = Optional.empty();
            return result;
        } catch (StorageException failure) {
            if (stall.isEmpty()) {
                LOG.error(
                        "a share group cannot read: group={} partition={}",
                        handle.id.group(),
                        handle.replica.id().topicPartition(),
                        failure);
                stall = Optional.of(new Stall("its records cannot be read: " + failure.getMessage(), Uptime.ms()));
            }
            fetch.refuse(handle.id, Errors.KAFKA_STORAGE_ERROR);
            return RecordPicker.Result.DONE;
        }
    }

    void refuseAll(Errors error) {
        fetches.values().forEach(fetch -> fetch.refuse(handle.id, error));
        fetches.clear();
    }

    Optional<Stall> stall() {
        return stall.or(picker::stall);
    }

    /** Why a fetch gets nothing now. */
    Emptiness emptiness(DeliveryTally tally, boolean behindLimit, boolean behindTransaction) {
        if (behindLimit) {
            return Emptiness.LIMIT;
        } else if (picker.isLoading()) {
            return Emptiness.LOADING;
        } else if (behindTransaction) {
            return Emptiness.OPEN_TRANSACTION;
        }
        return tally.delayed() > 0 ? Emptiness.DELAYED : tally.held() > 0 ? Emptiness.HELD : Emptiness.NO_RECORDS;
    }

    /** The stall of a partition whose limit has kept new records back for a while. */
    Optional<Stall> atLimit(
            DeliveryTally tally,
            Supplier<Optional<String>> holder,
            boolean behindLimit,
            boolean fullOfKeys,
            long nowMs) {
        if (!behindLimit || finished != tally.startOffset() + tally.complete()) {
            finished = tally.startOffset() + tally.complete();
            movedAtMs = nowMs;
        }
        return nowMs - movedAtMs < FULL_FOR_MS
                ? Optional.empty()
                : Optional.of(new Stall(
                        "new records wait behind its limit of "
                                + (fullOfKeys
                                        ? "records that wait for their keys: "
                                        : tally.isFullOfDelays() ? "delayed records: " : "records in flight: ")
                                + tally.held()
                                + " are held and "
                                + tally.delayed() + " delayed, and the oldest has offset " + tally.startOffset()
                                + holder.get().map(" and is held by "::concat).orElse(""),
                        movedAtMs));
    }
}
