package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.Note;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StoredState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Translates between the records in flight and their stored form. A member's lock is not stored; a lease and a delay are.
 *
 * @param wallAheadMs the wall clock less the steady one, when the state was loaded
 */
record StoredRecords(long wallAheadMs) {
    /** A worker that renews so shortly before the end may have found no leader. */
    private static final long NEARLY_OVER_MS = 2_000;

    InFlight load(long startOffset, StoredState state, DeliveryRules rules, long nowMs) {
        InFlight records = new InFlight(startOffset, state.drops(), state.handled());
        for (StateBatch batch : state.batches()) {
            // A state from before level 5 does not say how the earlier deliveries have ended.
            boolean retried = batch.deliveryCount() > (batch.note().lease() > 0 ? 1 : 0);
            boolean open = !batch.state().isFinal() && batch.state() != DeliveryState.ARCHIVING;
            Standing standing = standing(batch, rules, nowMs)
                    .expiredBefore(open && retried && !batch.note().onlyReleased())
                    .redrivenFrom(batch.note().letter());
            records.change(batch.first(), batch.last(), _ -> standing);
        }
        return records;
    }

    /** A lease that has run out while the partition had no leader gets another lock duration, because its worker could not renew it (G5). */
    private Standing standing(StateBatch batch, DeliveryRules rules, long nowMs) {
        Note note = batch.note();
        long leftMs = Math.min(LeaseCall.MAX_DURATION_MS, note.untilMs() - wallAheadMs - nowMs);
        int count = batch.deliveryCount();
        if (note.lease() > 0) {
            return Standing.of(DeliveryState.ACQUIRED, count, 1)
                    .leased(note.lease(), nowMs + (leftMs > NEARLY_OVER_MS ? leftMs : rules.lockMs()));
        }
        if (batch.state() == DeliveryState.AVAILABLE || batch.state() == DeliveryState.ACQUIRED) {
            int size = (int) Math.min(Integer.MAX_VALUE, batch.last() - batch.first() + 1);
            return Standing.of(DeliveryState.AVAILABLE, count, count == 0 ? 0 : size)
                    .until(note.untilMs() > 0 && leftMs > 0 ? nowMs + leftMs : 0);
        }
        return new Standing(
                batch.state(), count, 0, "", 0, 0, false, !note.reason().isEmpty(), note.reason());
    }

    /** What a later leader needs. A record that a member holds is stored as it was before this delivery. No offset is left out. */
    List<StateBatch> batches(Collection<Run> runs) {
        List<StateBatch> batches = new ArrayList<>(runs.size());
        for (Run run : runs) {
            Standing standing = run.standing();
            standing = standing.state() == DeliveryState.ACQUIRED && !standing.isLeased()
                    ? standing.unused().redrivenFrom(standing.letter())
                    : standing;
            batches.add(new StateBatch(
                    run.first(), run.last(), standing.state(), standing.deliveryCount(), note(standing)));
        }
        return batches;
    }

    private Note note(Standing standing) {
        boolean onlyReleased = standing.deliveryCount() > 0 && !standing.expired();
        return standing.untilMs() == 0 && standing.reason().isEmpty() && !onlyReleased && standing.letter() == 0
                ? Note.NONE
                : new Note(
                        standing.untilMs() == 0 ? 0 : standing.untilMs() + wallAheadMs,
                        standing.lease(),
                        standing.reason(),
                        onlyReleased,
                        standing.letter());
    }
}
