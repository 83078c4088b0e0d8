package io.ottla.tier.copy;

import io.ottla.storage.BatchRange;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.LogView;
import io.ottla.storage.SegmentExport;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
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
import java.util.function.Function;

/** Copies one segment: it checks every batch, puts the pieces and then the summary. */
final class EntryUpload {
    private static final int PIECES_AT_ONCE = 4;

    private final LogView view;
    private final Uploads uploads;
    private final Sizes sizes;
    private final Executor pieceThreads;
    private final Function<byte[], String> stems;

    /** {@code stems} gives the stem for an entry's summary. */
    EntryUpload(LogView view, Uploads uploads, Sizes sizes, Executor pieceThreads, Function<byte[], String> stems) {
        this.view = view;
        this.uploads = uploads;
        this.sizes = sizes;
        this.pieceThreads = pieceThreads;
        this.stems = stems;
    }

    /** Copies from the batch that holds this offset on. Empty if compaction has left no batch there. */
    Optional<Entry> run(LocalSegment segment, long from) throws IOException {
        Optional<SegmentExport> opened = view.tiered().orElseThrow().export(Math.max(from, segment.baseOffset()));
        try (SegmentExport export = opened.orElseThrow(ProgressListener.Voided::new)) {
            try {
                List<BatchRange> ranges = export.scan(sizes.chunkBytes());
                return ranges.isEmpty() ? Optional.empty() : Optional.of(copy(export, ranges, segment, from));
            } catch (IOException | StorageException failure) {
                if (export.isOutdated()) {
                    throw new ProgressListener.Voided();
                }
                throw failure;
            }
        }
    }

    private Entry copy(SegmentExport export, List<BatchRange> ranges, LocalSegment segment, long from)
            throws IOException {
        long first = Math.min(from, ranges.get(0).firstOffset());
        long next = ranges.get(ranges.size() - 1).nextOffset();
        List<AbortedTransaction> aborted =
                view.abortedTransactions(first, next).orElseThrow(ProgressListener.Voided::new);
        ByteBuffer snapshot = export.producers().orElseThrow(ProgressListener.Voided::new);
        byte[] producers = new byte[snapshot.remaining()];
        snapshot.get(producers);
        List<Summary.Chunk> chunks = new ArrayList<>();
        List<Content> pieces = cut(export, ranges, chunks);
        byte[] summary = TierCodec.encode(new Summary(chunks, aborted, producers));
        String stem = stems.apply(summary);
        putAll(stem, pieces);
        if (export.isOutdated()) {
            throw new ProgressListener.Voided();
        }
        uploads.putOnce(Keys.summary(stem), Content.of(summary));
        long maxTimestampMs =
                ranges.stream().mapToLong(BatchRange::maxTimestampMs).max().orElseThrow();
        return new Entry(
                first,
                next,
                pieces.stream().mapToLong(Content::length).sum(),
                maxTimestampMs,
                maxTimestampMs >= 0 ? maxTimestampMs : segment.writtenMs(),
                stem,
                pieces.size(),
                TierCodec.checksum(summary));
    }

    /** Groups the ranges into pieces, and adds each to the chunks with its position in its piece. */
    private List<Content> cut(SegmentExport export, List<BatchRange> ranges, List<Summary.Chunk> chunks) {
        List<Content> pieces = new ArrayList<>();
        long start = ranges.get(0).position();
        long bytes = 0;
        for (BatchRange range : ranges) {
            if (bytes > 0 && bytes + range.bytes() > sizes.pieceBytes()) {
                pieces.add(new Piece(export, start, bytes));
                start = range.position();
                bytes = 0;
            }
            chunks.add(new Summary.Chunk(
                    pieces.size(),
                    new BatchRange(
                            range.firstOffset(),
                            range.nextOffset(),
                            bytes,
                            range.bytes(),
                            range.maxTimestampMs(),
                            range.checksum())));
            bytes += range.bytes();
        }
        pieces.add(new Piece(export, start, bytes));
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
