package io.ottla.actors.partition;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.Adoption;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.Losses;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.TieredRange;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.batch.BatchIdentity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The changes by which a replica's log continues tiered storage (safety rules T5 to T9). {@link TierAlignment} makes the decisions. */
final class TieredLog {
    private static final int MOST_MARKER_BYTES = 1 << 20;

    private final Replica replica;
    private final ReplicaLog log;
    private Adoption adoption = Adoption.NONE;
    private Optional<TierPointer> givenUp = Optional.empty();

    /** The load that this log has begun empty. */
    private Optional<TierPointer> restartedFor = Optional.empty();

    TieredLog(Replica replica, ReplicaLog log) {
        this.replica = replica;
        this.log = log;
    }

    /** Shows the log which of its records the store has. */
    void attach() {
        TierPointer tier = log.tier();
        RemoteLog records = log.isTiered()
                ? replica.replication().tiering().records(replica.handle().id(), tier)
                : null;
        log.files()
                .tiering()
                .attach(records == null ? null : new TieredRange(tier.start(), tier.end(), tier.lastEpoch(), records));
        if (!log.view().holes().isEmpty() && !holdsRecords()) {
            log.discard(log.files().tiering().trimStoredHoles());
        }
    }

    /** Call before the tier pointer changes to {@code next}. */
    void pointerMoves(TierPointer next) {
        adoption = adoption.moved(log.tier(), next, log.view());
    }

    /** The log has no records left that could differ from the store's. */
    void emptied() {
        adoption = Adoption.NONE;
    }

    /** Whether retention and trimming must not delete records yet. */
    boolean holdsRecords() {
        return adoption.holdsRecords();
    }

    Need needToLead(Partition.Lead lead) {
        boolean endsTransactions = log.isTiered() && endsOwnTransactions(lead);
        Need need = TierAlignment.ofLeader(log.view(), log.tier(), endsTransactions ? log.producers() : List.of());
        return adoption.need(need == Need.NOTHING && mayContradict(lead) ? Need.MARKERS : need);
    }

    /**
     * Whether the store may contradict a marker of this log. After an unclean election, a leader that this log never followed may have
     * ended the same transaction with the opposite outcome, and uploaded that.
     */
    private boolean mayContradict(Partition.Lead lead) {
        PartitionImage partition = lead.partition();
        return partition.uncleanEpoch() > 0
                && partition.uncleanEpoch() == partition.leaderEpoch()
                && log.isTiered()
                && endsOwnTransactions(lead)
                && log.tier().hasRecords()
                && log.view().logEndOffset() > log.tier().end()
                && log.producers().stream().anyMatch(producer -> producer.coordinatorEpoch() >= 0)
                && log.tier()
                        .manifest()
                        .filter(name -> name.isWrittenBy(new FollowerLogView(log.view()).lastEpoch()))
                        .isEmpty();
    }

    /** Whether the log has a marker that contradicts its transaction's outcome in the store. */
    boolean contradicts(Partition.Lead lead, Handover atEnd) {
        long end = atEnd.offset();
        return mayContradict(lead)
                && log.view()
                        .abortedTransactions(end, end + 1)
                        .filter(aborted -> TierAlignment.contradicts(aborted, log.producers(), atEnd))
                        .isPresent();
    }

    Need needToFollow() {
        boolean skipsToTail = log.isTiered() && replica.replication().tiering().skipsToTail();
        return adoption.need(TierAlignment.ofFollower(log.view(), log.tier(), skipsToTail));
    }

    /** A mirror gets its markers from its source, until it fails over. */
    private static boolean endsOwnTransactions(Partition.Lead lead) {
        return lead.mirror().filter(mirror -> mirror.state().linked()).isEmpty();
    }

    void compared(OptionalLong difference) {
        adoption = adoption.compared(difference);
    }

    /** Replaces the log by an empty one at the handover. */
    void rebuild(Handover handover, boolean leads) {
        long lostFrom = Math.min(adoption.lostFrom(), TierAlignment.firstUnstored(log.view(), log.tier(), handover));
        long keptFrom = Losses.keptByRebuild(lostFrom, log.committedTo(), leads);
        log.files().tiering().rebuild(handover, keptFrom, replica.nowMs());
        emptied();
        log.relocation().cutTo(0);
    }

    /** Appends the markers that the store knows of and the log has lost. Returns false if the disk is full. */
    boolean endTransactions(Partition.Lead lead, Handover atEnd) {
        int epoch = lead.partition().leaderEpoch();
        return !endsOwnTransactions(lead)
                || TierAlignment.markers(log.producers(), atEnd).stream()
                        .allMatch(end -> log.appendMarker(MarkerBatch.of(end, replica.nowMs()), epoch)
                                instanceof AppendResult.Appended);
    }

    /** What a new leader must still take from a backup: records, or the markers of the transactions that are open at its end. */
    Optional<TierPointer> dueLoad(Partition.Lead lead) {
        return log.load()
                .filter(load -> !givenUp.equals(Optional.of(load)))
                .filter(load -> log.view().logEndOffset() < load.next()
                        || (endsOwnTransactions(lead) && TierAlignment.hasOpenBelow(log.producers(), load.end())));
    }

    /**
     * Prepares the log for a load. Ends that have no client's record go, such as the marker of a transaction that has timed out since. A log
     * that ends below the backup's start begins there.
     */
    void beginLoad(TierPointer load) {
        if (load.lastEpoch() >= 0 && epochBelow(load.end()) > load.lastEpoch() && !cutMarkersAfter(load.lastEpoch())) {
            giveUp(load);
        } else if (log.view().logEndOffset() < load.start()) {
            restartFor(load);
        } else if (log.view().logEndOffset() == log.view().logStartOffset()) {
            restartedFor = Optional.of(load);
        }
    }

    /** Returns false if the later epochs have more than markers. */
    private boolean cutMarkersAfter(int epoch) {
        LogView view = log.view();
        long from =
                Math.max(view.logStartOffset(), view.endOffsetForEpoch(epoch).endOffset());
        long markersTo = from;
        for (RecordBatch batch :
                MemoryRecords.readableRecords(read(from, MOST_MARKER_BYTES)).batches()) {
            markersTo = batch.isControlBatch() && batch.baseOffset() == markersTo ? batch.nextOffset() : markersTo;
        }
        if (markersTo == view.logEndOffset()) {
            log.discardFrom(from);
        }
        return markersTo == view.logEndOffset();
    }

    /** The log's batches from this offset on, at least one. Empty if the log does not have it. */
    private ByteBuffer read(long from, int maxBytes) {
        LogView view = log.view();
        if (!(view.read(from, maxBytes, view.logEndOffset(), true) instanceof ReadResult.Read read)) {
            return ByteBuffer.allocate(0);
        }
        try {
            ByteBuffer bytes = ByteBuffer.allocate(read.slice().length());
            read.slice().copyTo(bytes);
            return bytes.flip();
        } finally {
            read.slice().release();
        }
    }

    /**
     * A compacted log is loaded from the start, because the backup may lack the tombstones that came after the log's end (safety rule L12).
     * So do its followers. Returns whether it has begun anew now.
     */
    boolean restartIfCompacted(TierPointer load) {
        boolean due = log.config().isCompacted()
                && !restartedFor.equals(Optional.of(load))
                && log.view().logEndOffset() < load.end()
                && epochBelow(load.end()) <= load.lastEpoch();
        if (due) {
            restartFor(load);
        }
        return due;
    }

    private void restartFor(TierPointer load) {
        restartedFor = Optional.of(load);
        if (log.view().logEndOffset() > log.view().logStartOffset()
                || log.view().logEndOffset() < load.start()) {
            log.restartAt(load.start());
        }
    }

    /** What the backup compares with its own records. */
    Tiering.Tail tailBelow(long offset) {
        long last = Math.min(offset, log.view().logEndOffset()) - 1;
        return last < log.view().logStartOffset()
                ? Tiering.Tail.NONE
                : new Tiering.Tail(epochBelow(offset), BatchIdentity.from(last, read(last, 1)));
    }

    /** The leader epoch of the log's last record below this offset; -1 without one. */
    private int epochBelow(long offset) {
        long last = Math.min(offset, log.view().logEndOffset()) - 1;
        return last < log.view().logStartOffset()
                ? -1
                : log.view().epochOf(last).orElse(-1);
    }

    /** The log has other records than the backup, and keeps them. The backup keeps its own, and warns of them (safety rule D6). */
    void giveUp(TierPointer load) {
        givenUp = Optional.of(load);
    }

    /** Appends what was read of a backup, or ends its transactions. Returns why that has failed. */
    Optional<String> load(Partition.Lead lead, TierPointer load, Tiering.Loaded loaded) {
        if (log.view().logEndOffset() >= load.end()) {
            return endTransactions(lead, new Handover(load.end(), List.of(), ByteBuffer.allocate(0), loaded.aborted()))
                    ? Optional.empty()
                    : Optional.of(WorkWatch.DISK_FULL);
        }
        log.addArrivals(loaded.arrivals());
        AppendResult result = log.appendFromLeader(
                MemoryRecords.readableRecords(loaded.batches()),
                lead.partition().leaderEpoch());
        // The first batch may begin below the start. A log that had records keeps them, also those that the backup has
        // given up.
        if (restartedFor.equals(Optional.of(load))) {
            log.updateHighWatermark(load.start());
            log.followLogStart(load.start());
        }
        if (result instanceof AppendResult.Rejected rejected) {
            return Optional.of(rejected.message());
        }
        return result instanceof AppendResult.Appended taken && taken.bytes() > 0
                ? Optional.empty()
                : Optional.of("the log takes none of its batches");
    }

    /** Raises a new leader's high watermark, and so its log start, to what the pointer shows as committed. */
    void commit() {
        log.updateHighWatermark(log.tier().next());
        attach();
    }

    void trim(Partition.Trim trim) {
        if (!holdsRecords()) {
            log.discard(log.files().tiering().trim(trim.belowOffset()));
        }
        log.files().tiering().roll(trim.rollAt(), replica.nowMs());
    }
}
