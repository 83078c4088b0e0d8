package io.ottla.tier.restore;

import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import io.ottla.tier.read.Chunks;
import io.ottla.tier.read.Indexes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Finds where the leader epochs of stored batches begin. Epochs only rise, so it reads a few chunks for each. */
final class EpochSearch {
    private final Indexes indexes;
    private final NavigableMap<Integer, Long> starts = new TreeMap<>();

    /** The epochs of the first and the last batch of something. */
    private record Ends(int first, int last) {}

    private interface Probe {
        Ends at(int index) throws IOException;
    }

    private EpochSearch(Indexes indexes) {
        this.indexes = indexes;
    }

    /** Of these entries, which are in the order of their offsets. */
    static List<EpochStart> of(Indexes indexes, List<Entry> entries) throws IOException {
        EpochSearch search = new EpochSearch(indexes);
        if (!entries.isEmpty()) {
            search(entries.size(), index -> search.inEntry(entries.get(index)));
        }
        return search.starts.entrySet().stream()
                .filter(start -> start.getKey() >= 0)
                .map(start -> new EpochStart(start.getKey(), start.getValue()))
                .toList();
    }

    private static Ends search(int count, Probe probe) throws IOException {
        Ends first = probe.at(0);
        Ends last = count == 1 ? first : probe.at(count - 1);
        between(0, first.last(), count - 1, last.first(), probe);
        return new Ends(first.first(), last.last());
    }

    private static void between(int low, int lowEpoch, int high, int highEpoch, Probe probe) throws IOException {
        if (high - low > 1 && lowEpoch != highEpoch) {
            int middle = (low + high) >>> 1;
            Ends ends = probe.at(middle);
            between(low, lowEpoch, middle, ends.first(), probe);
            between(middle, ends.last(), high, highEpoch, probe);
        }
    }

    private Ends inEntry(Entry entry) throws IOException {
        Summary summary = indexes.summary(entry);
        if (summary.salt().isPresent()) {
            // A load takes the epochs from the batches, so only the summaries of tiered topics have them.
            summary.epochs()
                    .forEach(start ->
                            starts.merge(start.epoch(), Math.max(start.offset(), entry.firstOffset()), Math::min));
            return summary.epochs().isEmpty()
                    ? new Ends(RecordBatch.NO_PARTITION_LEADER_EPOCH, RecordBatch.NO_PARTITION_LEADER_EPOCH)
                    : new Ends(
                            summary.epochs().get(0).epoch(),
                            summary.epochs().get(summary.epochs().size() - 1).epoch());
        }
        return search(summary.chunks().size(), index -> inChunk(Chunks.of(entry, summary, index, 0, Long.MAX_VALUE)));
    }

    private Ends inChunk(Chunks chunk) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        chunk.load(indexes, bytes);
        int first = Integer.MAX_VALUE;
        int last = RecordBatch.NO_PARTITION_LEADER_EPOCH;
        for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray()))
                .batches()) {
            last = batch.partitionLeaderEpoch();
            first = Math.min(first, last);
            starts.merge(last, batch.baseOffset(), Math::min);
        }
        return new Ends(first, last);
    }
}
