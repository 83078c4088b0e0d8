package io.ottla.tier.copy;

import io.ottla.storage.Arrivals;
import io.ottla.storage.LogView;
import io.ottla.storage.SegmentExport;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.store.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Copies one segment: it checks every batch, puts the pieces and then the summary. */
final class EntryUpload {
    private static final int PIECES_AT_ONCE = 4;

    private final Uploads uploads;
    private final Sizes sizes;
    private final Executor pieceThreads;
    private final KeptUploads kept;
    private final Supplier<String> stems;

    /** {@code stems} draws a new one. */
    EntryUpload(Uploads uploads, Sizes sizes, Executor pieceThreads, KeptUploads kept, Supplier<String> stems) {
        this.kept = kept;
        this.uploads = uploads;
        this.sizes = sizes;
        this.pieceThreads = pieceThreads;
        this.stems = stems;
    }

    /**
     * What is copied.
     *
     * @param from the first offset that the entry answers for
     * @param writtenMs stands for timestamps if the records have none
     */
    record Part(LogView view, SegmentExport export, long from, long writtenMs, Optional<BackupKey> key, Kind kind) {}

    /** A manifest names the keys of a tiered topic's entries, and may hold the newest entry of a backup. */
    enum Kind {
        TIERED,
        BACKUP,
        NEWEST_OF_BACKUP
    }

    /** Gives an entry that its manifest has held objects of its own. */
    Entry store(Entry entry) throws IOException {
        Entry.Inline inline = entry.inline().orElseThrow();
        String stem = kept.stemOf(inline.summary(), stems);
        uploads.putOnce(Keys.piece(stem, 0), Content.of(inline.piece()));
        uploads.putOnce(Keys.summary(stem), Content.of(inline.summary()));
        return entry.storedAt(stem);
    }

    /** Copies the part, and closes its export. Empty if compaction has left no batch there. */
    Optional<Entry> run(Part part) throws IOException {
        try (SegmentExport export = part.export()) {
            try {
                List<BatchRange> ranges = export.scan(sizes.chunkBytes());
                return ranges.isEmpty() ? Optional.empty() : Optional.of(copy(part, ranges));
            } catch (IOException | StorageException failure) {
                if (export.isOutdated()) {
                    throw new ProgressListener.Voided();
                }
                throw failure;
            }
        }
    }

    private Entry copy(Part part, List<BatchRange> ranges) throws IOException {
        SegmentExport export = part.export();
        long first = Math.min(part.from(), ranges.get(0).firstOffset());
        long next = ranges.get(ranges.size() - 1).nextOffset();
        List<AbortedTransaction> aborted =
                part.view().abortedTransactions(first, next).orElseThrow(ProgressListener.Voided::new);
        ByteBuffer snapshot = export.producers().orElseThrow(ProgressListener.Voided::new);
        byte[] producers = new byte[snapshot.remaining()];
        snapshot.get(producers);
        Optional<SealedChunks> sealed = part.key()
                .map(key ->
                        new SealedChunks(export, key, kept.saltOf(part.view().truncations(), ranges)));
        List<Summary.Chunk> chunks = new ArrayList<>();
        List<Content> pieces = new ArrayList<>();
        for (List<BatchRange> piece : cut(ranges)) {
            long position = 0;
            for (BatchRange range : piece) {
                BatchRange stored = sealed.isPresent() ? sealed.get().stored(range) : range;
                chunks.add(new Summary.Chunk(
                        pieces.size(),
                        new BatchRange(
                                range.firstOffset(),
                                range.nextOffset(),
                                position,
                                stored.bytes(),
                                range.maxTimestampMs(),
                                stored.checksum())));
                position += stored.bytes();
            }
            pieces.add(
                    sealed.isPresent()
                            ? sealed.get().piece(piece)
                            : new Piece(export, piece.get(0).position(), position));
        }
        Arrivals arrivals = part.view().arrivals().from(first).below(next);
        Optional<String> keyId =
                part.key().filter(key -> part.kind() == Kind.TIERED).map(BackupKey::id);
        byte[] summary = TierCodec.encode(new Summary(
                chunks,
                aborted,
                producers,
                sealed.map(SealedChunks::salt),
                arrivals.marks(),
                keyId,
                keyId.isPresent() ? part.view().tiered().orElseThrow().epochs(first, next) : List.of()));
        String stem = kept.stemOf(summary, stems);
        Optional<Entry.Inline> inline = Optional.empty();
        if (part.kind() == Kind.NEWEST_OF_BACKUP
                && pieces.size() == 1
                && pieces.get(0).length() <= sizes.inlineBytes()) {
            try (InputStream piece = pieces.get(0).open()) {
                inline = Optional.of(new Entry.Inline(summary, piece.readAllBytes()));
            }
        } else {
            putAll(stem, pieces);
        }
        if (export.isOutdated()) {
            throw new ProgressListener.Voided();
        }
        if (inline.isEmpty()) {
            uploads.putOnce(Keys.summary(stem), Content.of(summary));
        }
        long maxTimestampMs =
                ranges.stream().mapToLong(BatchRange::maxTimestampMs).max().orElseThrow();
        return new Entry(
                first,
                next,
                pieces.stream().mapToLong(Content::length).sum(),
                maxTimestampMs,
                Entry.retainedFromMs(maxTimestampMs, arrivals.lastBelowMs(next, part.writtenMs()), part.writtenMs()),
                stem,
                pieces.size(),
                TierCodec.checksum(summary),
                keyId,
                inline);
    }

    /** Groups the ranges into pieces. */
    private List<List<BatchRange>> cut(List<BatchRange> ranges) {
        List<List<BatchRange>> pieces = new ArrayList<>();
        long bytes = 0;
        for (BatchRange range : ranges) {
            if (pieces.isEmpty() || bytes + range.bytes() > sizes.pieceBytes()) {
                pieces.add(new ArrayList<>());
                bytes = 0;
            }
            pieces.get(pieces.size() - 1).add(range);
            bytes += range.bytes();
        }
        return pieces;
    }

    private record Piece(SegmentExport export, long position, long length) implements Content {
        @Override
        public InputStream open() {
            return export.bytes(position, length);
        }
    }

    /** Returns only when no put is under way any more. */
    private void putAll(String stem, List<Content> pieces) throws IOException {
        AtomicInteger taken = new AtomicInteger();
        Queue<Exception> failures = new ConcurrentLinkedQueue<>();
        Runnable putter = () -> {
            try {
                for (int n = taken.getAndIncrement();
                        n < pieces.size() && failures.isEmpty();
                        n = taken.getAndIncrement()) {
                    uploads.putOnce(Keys.piece(stem, n), pieces.get(n));
                }
            } catch (IOException | RuntimeException failure) {
                failures.add(failure);
            }
        };
        List<CompletableFuture<?>> helpers = new ArrayList<>();
        for (int count = 1; count < Math.min(PIECES_AT_ONCE, pieces.size()); count++) {
            helpers.add(CompletableFuture.runAsync(putter, pieceThreads));
        }
        putter.run();
        helpers.forEach(CompletableFuture::join);
        Exception failure = failures.peek();
        if (failure instanceof IOException expected) {
            throw expected;
        } else if (failure instanceof RuntimeException other) {
            throw other;
        }
    }
}
