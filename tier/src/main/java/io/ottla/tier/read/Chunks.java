package io.ottla.tier.read;

import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Summary;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Consecutive chunks of one piece, which one request loads.
 *
 * @param firstOffset the first offset that they answer for; a gap may follow it
 */
public record Chunks(
        String key,
        long firstOffset,
        List<BatchRange> ranges,
        List<AbortedTransaction> aborted,
        Optional<String> salt,
        Optional<Entry.Inline> inline) {
    /** The chunk at this index of a summary and those after it, within both limits. There is at least one. */
    public static Chunks of(Entry entry, Summary summary, int index, long maxBytes, long belowOffset) {
        List<Summary.Chunk> all = summary.chunks();
        int piece = all.get(index).piece();
        List<BatchRange> ranges = new ArrayList<>();
        long bytes = 0;
        for (Summary.Chunk chunk : all.subList(index, all.size())) {
            bytes += chunk.batches().bytes();
            boolean fits = chunk.piece() == piece
                    && bytes <= maxBytes
                    && chunk.batches().nextOffset() <= belowOffset;
            if (!ranges.isEmpty() && !fits) {
                break;
            }
            ranges.add(chunk.batches());
        }
        long first =
                index == 0 ? entry.firstOffset() : all.get(index - 1).batches().nextOffset();
        long next = ranges.get(ranges.size() - 1).nextOffset();
        List<AbortedTransaction> aborted = summary.aborted().stream()
                .filter(one -> one.lastOffset() >= first && one.firstOffset() < next)
                .toList();
        return new Chunks(Keys.piece(entry.stem(), piece), first, ranges, aborted, summary.salt(), entry.inline());
    }

    /** The offset after the last batch. */
    public long nextOffset() {
        return ranges.get(ranges.size() - 1).nextOffset();
    }

    /** Their size in the store. */
    public long bytes() {
        return ranges.stream().mapToLong(BatchRange::bytes).sum();
    }

    /** The size of their batches. */
    long clearBytes() {
        return bytes() - (salt.isPresent() ? (long) BackupKey.TAG_BYTES * ranges.size() : 0);
    }

    /** Writes their batches to the stream. They are verified only when this returns (safety rule T10). */
    public void load(Indexes indexes, OutputStream target) throws IOException {
        if (salt.isEmpty()) {
            copy(indexes.store(), target);
            return;
        }
        ByteArrayOutputStream sealed = new ByteArrayOutputStream();
        read(indexes.store(), new Verifier(sealed, range -> {
            target.write(indexes.keys().open(salt.get(), range.firstOffset(), sealed.toByteArray()));
            sealed.reset();
        }));
    }

    /** Like {@link #load}, but writes the bytes as they are stored. It needs no key. */
    public void copy(ObjectStore store, OutputStream target) throws IOException {
        read(store, new Verifier(target, range -> {}));
    }

    private void read(ObjectStore store, Verifier verifier) throws IOException {
        if (inline.isPresent()) {
            verifier.write(inline.get().piece(), (int) ranges.get(0).position(), (int) bytes());
        } else {
            store.get(key, ranges.get(0).position(), bytes(), verifier);
        }
        if (verifier.verified < ranges.size()) {
            throw damaged(ranges.get(verifier.verified));
        }
    }

    private StoreException damaged(BatchRange range) {
        return new StoreException(
                StoreException.Kind.DAMAGED,
                "the store has returned damaged bytes for offsets " + range.firstOffset() + " to "
                        + (range.nextOffset() - 1) + ", from " + key);
    }

    private interface Verified {
        void accept(BatchRange range) throws IOException;
    }

    private final class Verifier extends OutputStream {
        private final Verified afterEach;
        private final OutputStream target;
        private final CRC32C checksum = new CRC32C();
        private int verified;
        private int seen;

        Verifier(OutputStream target, Verified afterEach) {
            this.afterEach = afterEach;
            this.target = target;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                BatchRange range = ranges.get(Math.min(verified, ranges.size() - 1));
                int count = Math.min(length - done, range.bytes() - seen);
                checksum.update(bytes, offset + done, count);
                seen += count;
                if (verified == ranges.size()
                        || (seen == range.bytes() && (int) checksum.getValue() != range.checksum())) {
                    throw damaged(range);
                }
                target.write(bytes, offset + done, count);
                done += count;
                if (seen == range.bytes()) {
                    afterEach.accept(range);
                    checksum.reset();
                    seen = 0;
                    verified++;
                }
            }
        }
    }
}
