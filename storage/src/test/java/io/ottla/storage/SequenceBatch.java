package io.ottla.storage;

import io.ottla.storage.SequenceHistory.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A batch to append, and what the history shall hold of it. */
record SequenceBatch(MemoryRecords records, List<Entry> entries) {
    static final int MOST_RECORDS = 3;

    private static final int KEYS = 5;

    /** Makes random batches: of a few keys, so that there is something to compact; in some lives without timestamps. */
    static final class Maker {
        private final Random random;
        private final boolean timeless;
        private final PrimitiveIterator.OfInt largeSizes;
        private int written;

        /** Each of the large sizes is that of one batch, sooner or later. */
        Maker(Random random, IntStream largeSizes) {
            this.random = random;
            this.largeSizes = largeSizes.iterator();
            this.timeless = random.nextInt(4) == 0;
        }

        /** A batch of this producer, -1 for none, as the next in the log. */
        SequenceBatch data(long offset, SequenceHistory history, long producer, boolean transactional, long now) {
            long timestampMs = timeless ? -1 : now - random.nextInt(500);
            int sequence = producer < 0 ? -1 : history.nextSequence(producer);
            if (largeSizes.hasNext() && random.nextInt(3) == 0) {
                String key = "k" + random.nextInt(KEYS);
                IntFunction<MemoryRecords> padded = bytes -> batch(
                        producer,
                        sequence,
                        transactional,
                        new SimpleRecord(timestampMs, Fixture.bytes(key), Fixture.bytes(Sizes.text(bytes))));
                int bytes = Sizes.paddingFor(largeSizes.nextInt(), padded);
                Entry entry = new Entry(
                        offset, key, Sizes.text(bytes), timestampMs, now, producer, sequence, transactional, null);
                return new SequenceBatch(padded.apply(bytes), List.of(entry));
            }
            int count = 1 + random.nextInt(MOST_RECORDS);
            List<Entry> entries = new ArrayList<>();
            SimpleRecord[] records = new SimpleRecord[count];
            for (int i = 0; i < count; i++) {
                written++;
                String key = "k" + random.nextInt(KEYS);
                String value = random.nextInt(8) == 0 ? null : "v" + written;
                records[i] =
                        new SimpleRecord(timestampMs, Fixture.bytes(key), value == null ? null : Fixture.bytes(value));
                entries.add(new Entry(
                        offset + i, key, value, timestampMs, now, producer, sequence + i, transactional, null));
            }
            return new SequenceBatch(batch(producer, sequence, transactional, records), entries);
        }

        private static MemoryRecords batch(
                long producer, int sequence, boolean transactional, SimpleRecord... records) {
            if (producer < 0) {
                return MemoryRecords.withRecords(Compression.NONE, records);
            }
            return transactional
                    ? MemoryRecords.withTransactionalRecords(Compression.NONE, producer, (short) 0, sequence, records)
                    : MemoryRecords.withIdempotentRecords(Compression.NONE, producer, (short) 0, sequence, records);
        }
    }

    /** The end of a transaction. */
    static SequenceBatch marker(long offset, long producer, boolean commit, long now) {
        ControlRecordType type = commit ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return new SequenceBatch(
                MemoryRecords.withEndTransactionMarker(now, producer, (short) 0, new EndTransactionMarker(type, 1)),
                List.of(new Entry(offset, null, null, now, now, producer, -1, true, commit)));
    }
}
