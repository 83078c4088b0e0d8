package io.ottla.storage.cleaning;

import io.ottla.storage.batch.StoredRecords;
import io.ottla.storage.compaction.OffsetMap;
import io.ottla.storage.compaction.TransactionTracker;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Fills the key map of a compaction from the dirty records. Records of aborted transactions are ignored. One thread. */
final class KeyCollector {
    private final SegmentScan scan;
    private final OffsetMap map;
    private final StoredRecords records;
    private boolean sawTransaction;

    KeyCollector(SegmentScan scan, OffsetMap map, StoredRecords records) {
        this.scan = scan;
        this.map = map;
        this.records = records;
    }

    /** Adds the keys from this offset on to the map. Returns {@code end}, or the offset at which the map became full. */
    long collectDirty(List<SegmentView> segments, long from, long end, List<AbortedTransaction> aborted)
            throws IOException {
        TransactionTracker transactions = new TransactionTracker(aborted);
        for (SegmentView segment : segments) {
            boolean complete = scan.scan(segment, from, (bytes, batch, isLast) -> {
                sawTransaction |= batch.isTransactional();
                boolean fits = transactions.isObsolete(batch) || batch.isControlBatch() || putAll(bytes, from);
                if (fits) {
                    map.lookedAtUpTo(batch.lastOffset());
                }
                return fits;
            });
            if (!complete) {
                return map.latestOffset() + 1;
            }
        }
        return end;
    }

    /**
     * Adds the already compacted records whose keys are in the map. This is needed when compaction keeps several versions of a key, because
     * the older versions lie in the clean part.
     */
    void collectClean(List<SegmentView> segments, long to, List<AbortedTransaction> aborted) throws IOException {
        TransactionTracker transactions = new TransactionTracker(aborted);
        for (SegmentView segment : segments) {
            scan.scan(segment, segment.baseOffset(), (bytes, batch, isLast) -> {
                if (batch.baseOffset() >= to) {
                    return false;
                }
                if (!transactions.isObsolete(batch) && !batch.isControlBatch()) {
                    putKnown(bytes, to);
                }
                return true;
            });
        }
    }

    /** Whether a dirty batch belongs to a transaction. */
    boolean sawTransaction() {
        return sawTransaction;
    }

    private boolean putAll(ByteBuffer batch, long from) {
        boolean fits = true;
        try (StoredRecords record = records.open(batch)) {
            while (fits && record.next()) {
                boolean counts = record.hasKey() && record.offset() >= from;
                fits = !counts || map.put(record.key(), record.offset(), !record.hasValue());
            }
        }
        return fits;
    }

    private void putKnown(ByteBuffer batch, long to) {
        try (StoredRecords record = records.open(batch)) {
            while (record.next()) {
                if (record.hasKey() && record.offset() < to) {
                    map.putIfKnown(record.key(), record.offset(), !record.hasValue());
                }
            }
        }
    }
}
