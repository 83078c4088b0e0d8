package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Revision;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredBatches;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import java.util.List;

/**
 * Makes the writes of a share partition after it has loaded its state, and knows what the coordinator has confirmed. A write's sequence is
 * the number of changes to the runs, so a write that changes nothing costs no record.
 */
final class StateWriter {
    private final int stateEpoch;
    private final int leaderEpoch;
    private final long writer;
    private final StoredRecords form;
    private final InFlight records;

    /** The sequence of the last confirmed write; 0 while the next one must be whole. */
    private long confirmed;

    private List<StateBatch> storedFailures;
    private HandledLetters storedLetters;

    StateWriter(StoredState loaded, int leaderEpoch, long writer, StoredRecords form, InFlight records) {
        this.stateEpoch = loaded.stateEpoch();
        this.leaderEpoch = leaderEpoch;
        this.writer = writer;
        this.form = form;
        this.records = records;
        storedFailures = failures(loaded.batches());
        storedLetters = loaded.handled();
    }

    StateRequest.Write next(SharePartitionId id) {
        Runs runs = records.runs();
        List<StateBatch> batches = form.batches(confirmed > 0 ? runs.unstored() : runs.all());
        Revision revision = new Revision(writer, runs.changes() + 1);
        HandledLetters handled =
                confirmed > 0 && records.handled().equals(storedLetters) ? HandledLetters.NONE : records.handled();
        return new StateRequest.Write(
                id,
                new StoredState(stateEpoch, leaderEpoch, records.start(), batches, records.drops(), revision, handled),
                confirmed);
    }

    /** The coordinator has stored this write, which is newer than those it has confirmed before. */
    void confirm(StateRequest.Write write) {
        StoredBatches known = new StoredBatches(write.since() > 0 ? storedFailures : List.of());
        known.apply(write.state()
                .with(
                        write.since() > 0
                                ? write.state().batches()
                                : failures(write.state().batches())));
        storedFailures = failures(known.list());
        confirmed = write.state().revision().sequence();
        storedLetters = write.state().keeping(storedLetters).handled();
        records.stored(write.state().revision().isOrdered() ? confirmed - 1 : Long.MAX_VALUE);
    }

    /** The coordinator has lost a write that it had confirmed. */
    void forgetConfirmed() {
        confirmed = 0;
    }

    /** The records whose failure the coordinator has stored. */
    List<StateBatch> storedFailures() {
        return storedFailures;
    }

    private static List<StateBatch> failures(List<StateBatch> batches) {
        return batches.stream()
                .filter(batch -> batch.state() == DeliveryState.ARCHIVING)
                .toList();
    }
}
