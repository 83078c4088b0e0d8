package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the damage in one segment's file (safety rule R11): batches with a wrong checksum or with offsets that contradict their neighbours,
 * bytes that are no batch, and bytes that cannot be read. It changes nothing. Recovery, checks, repairs and salvage all use it. One thread.
 */
public final class SegmentSurvey {
    private static final Visitor NOBODY = batch -> {};

    /** How far before an intact batch the survey searches for an earlier one. */
    private static final int SEARCH_BYTES = 2 << 20;

    private final SegmentView segment;
    private final FileChannel channel;
    private final long endOffset;
    private final IoThrottle pace;
    private Optional<IOException> readFailure = Optional.empty();

    /** Receives the intact batches. */
    public interface Visitor {
        void visit(BatchCursor batch) throws IOException;
    }

    /** A position in the file, and the lowest offset that a batch there may have. */
    private record Place(int position, long offset) {}

    /** {@code endOffset} is the offset after the segment's last record. */
    public SegmentSurvey(SegmentView segment, FileChannel channel, long endOffset, IoThrottle pace) {
        this.segment = segment;
        this.channel = channel;
        this.endOffset = endOffset;
        this.pace = pace;
    }

    /** Visits the batches of the view's segment with this index, and returns whether they are intact. */
    public static boolean visitAll(LogView view, int index, IoThrottle pace, Visitor visitor) throws IOException {
        SegmentView segment = view.segment(index);
        OpenFile file = segment.acquire();
        try {
            return new SegmentSurvey(segment, file.channel(), view.endOfRecords(index), pace)
                    .findHoles(visitor)
                    .isEmpty();
        } finally {
            file.release();
        }
    }

    /**
     * Reads the whole file, and returns its holes. The visitor sees each intact batch once, in order. A read error counts as damage, unless
     * the process has caused it, as with too many open files.
     */
    public List<DamagedBytes> findHoles(Visitor visitor) throws IOException {
        List<DamagedBytes> holes = new ArrayList<>();
        Place at = walk(new Place(0, segment.baseOffset()), segment.size(), BatchCursor.SCAN_WINDOW, visitor);
        while (!isEnd(at, segment.size())) {
            // A large read fails for a bad sector anywhere in it, so the batches before that one are read singly.
            Place bad = walk(at, Math.min(segment.size(), at.position() + (long) BatchCursor.SCAN_WINDOW), 0, visitor);
            if (bad.equals(at)) {
                Place good = findGoodAfter(bad);
                holes.add(new DamagedBytes(
                        bad.offset(), good.offset(), segment.baseOffset(), bad.position(), good.position()));
                bad = good;
            }
            at = walk(bad, segment.size(), BatchCursor.SCAN_WINDOW, visitor);
        }
        return holes;
    }

    public Optional<IOException> readFailure() {
        return readFailure;
    }

    /** Whether a batch with this base offset and the right checksum begins at this position, also past the segment's last offset. */
    public boolean hasBatchAt(int position, long offset) throws IOException {
        try {
            BatchCursor cursor = new BatchCursor(channel, position, segment.size(), 0);
            return cursor.next() && cursor.baseOffset() == offset && cursor.crcMatches();
        } catch (IOException failure) {
            throwUnlessDamage(failure);
            return false;
        }
    }

    /** Reads the batches that begin in this range, and returns whether they are intact. */
    boolean isIntact(int start, int length) throws IOException {
        BatchCursor first = new BatchCursor(channel, start, segment.size(), 0);
        try {
            if (!first.next()) {
                return false;
            }
        } catch (IOException failure) {
            throwUnlessDamage(failure);
            return false;
        }
        Place from = new Place(start, Math.min(first.baseOffset(), endOffset - 1));
        return isEnd(walk(from, start + length, Math.min(length, BatchCursor.SCAN_WINDOW), NOBODY), start + length);
    }

    /** Also true after the segment's last offset: any further bytes are a partial batch of a shortened file. */
    private boolean isEnd(Place place, long limit) {
        return place.position() >= limit || place.offset() >= endOffset;
    }

    /** Visits the intact batches that begin below the limit, and returns where it stopped. */
    private Place walk(Place from, long limit, int windowBytes, Visitor visitor) throws IOException {
        Place at = from;
        BatchCursor cursor = new BatchCursor(channel, from.position(), segment.size(), windowBytes);
        try {
            while (!isEnd(at, limit) && isNextIntact(cursor, at.offset())) {
                visitor.visit(cursor);
                pace.moved(cursor.sizeInBytes());
                at = new Place(cursor.position() + cursor.sizeInBytes(), cursor.lastOffset() + 1);
            }
        } catch (IOException failure) {
            throwUnlessDamage(failure);
        }
        return at;
    }

    /** Advances the cursor and checks the batch. Its last offset must fit an index entry, as an int relative to the base offset. */
    private boolean isNextIntact(BatchCursor cursor, long leastOffset) throws IOException {
        return cursor.next()
                && cursor.fits(leastOffset, endOffset)
                && cursor.lastOffset() - segment.baseOffset() <= Integer.MAX_VALUE
                && cursor.crcMatches();
    }

    /** The first intact batch after a damaged one, or the segment's end. */
    private Place findGoodAfter(Place bad) throws IOException {
        Optional<Place> good = Optional.empty();
        try {
            BatchCursor damaged = new BatchCursor(channel, bad.position(), segment.size(), 0);
            good = damaged.next() ? goodAt(bad.position() + damaged.sizeInBytes(), bad) : good;
        } catch (IOException failure) {
            throwUnlessDamage(failure);
        }
        // The damaged batch's length may be wrong too, and lead past intact batches.
        for (int indexed = indexedAfter(bad.position());
                indexed < good.map(Place::position).orElse(segment.size());
                indexed = indexedAfter(indexed)) {
            Optional<Place> earlier = goodAt(indexed, bad);
            good = earlier.isPresent() ? earlier : good;
        }
        Place known = good.orElse(new Place(segment.size(), endOffset));
        for (Place earlier = searchBefore(known, bad); !earlier.equals(known); earlier = searchBefore(known, bad)) {
            known = earlier;
        }
        return known;
    }

    private int indexedAfter(int position) throws IOException {
        try {
            return segment.indexedAfter(position);
        } catch (ReadFailedException unreadableIndex) {
            return segment.size();
        }
    }

    private Optional<Place> goodAt(int position, Place bad) throws IOException {
        try {
            BatchCursor cursor = new BatchCursor(channel, position, segment.size(), 0);
            return isNextIntact(cursor, bad.offset() + 1)
                    ? Optional.of(new Place(position, cursor.baseOffset()))
                    : Optional.empty();
        } catch (IOException failure) {
            throwUnlessDamage(failure);
            return Optional.empty();
        }
    }

    /**
     * Searches the bytes before an intact batch for an earlier one, because the index is sparse. A record may hold bytes that look like a
     * batch, so a candidate counts only if intact batches lead from it exactly to the known one.
     */
    private Place searchBefore(Place good, Place bad) throws IOException {
        int first = Math.max(bad.position() + 1, good.position() - SEARCH_BYTES);
        ByteBuffer bytes = ByteBuffer.allocate(good.position() - first);
        try {
            Io.readFully(channel, bytes, first);
        } catch (IOException failure) {
            throwUnlessDamage(failure);
            return good;
        }
        for (int at = 0; at + BatchHeader.BYTES <= bytes.limit(); at++) {
            long offset = BatchHeader.baseOffset(bytes, at);
            if (offset > bad.offset() && offset < good.offset() && BatchHeader.magic(bytes, at) == BatchHeader.MAGIC) {
                Place candidate = new Place(first + at, offset);
                Place reached = walk(candidate, good.position(), 0, NOBODY);
                if (reached.position() == good.position() && reached.offset() <= good.offset()) {
                    return candidate;
                }
            }
        }
        return good;
    }

    private void throwUnlessDamage(IOException failure) throws IOException {
        if (DiskErrors.isOfTheProcess(failure)) {
            throw failure;
        }
        readFailure = Optional.of(failure);
    }
}
