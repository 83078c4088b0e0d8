package io.ottla.actors.relay.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest records of one leader's log on their way through the store. It holds pointers, and no records. A follower at any other offset
 * than a piece's first gets the records up to the next piece from the leader.
 *
 * <pre>
 *   offsets   ... direct [ stored | stored | uploading ) uncollected ) log end
 *                                          ^ stored end ^ cursor
 * </pre>
 */
public final class Trail {
    private final Deque<Piece> pieces = new ArrayDeque<>();
    private long cursor;

    /** The log ended here at {@link #markedMs}, and the store has not got that far. */
    private long markedEnd;

    private long markedMs;

    private static final class Piece {
        final long first;
        final long next;
        final long collectedMs;

        @Nullable
        Pointer stored;

        Piece(long first, long next, long collectedMs) {
            this.first = first;
            this.next = next;
            this.collectedMs = collectedMs;
        }
    }

    /** A trail that begins at a follower's offset. */
    public Trail(long offset) {
        cursor = offset;
    }

    /** The first offset that no object has. */
    public long cursor() {
        return cursor;
    }

    /** No follower waits for the store below this offset. */
    public long storedEnd() {
        for (Piece piece : pieces) {
            if (piece.stored == null) {
                return piece.first;
            }
        }
        return cursor;
    }

    /** The route for a follower at this offset. It loads at least one piece, and further ones up to {@code maxBytes}. */
    public Route route(long offset, int maxBytes) {
        List<Pointer> pointers = new ArrayList<>();
        long next = offset;
        long bytes = 0;
        for (Piece piece : pieces) {
            if (piece.next <= next) {
                continue;
            }
            if (piece.first != next && pointers.isEmpty()) {
                return new Route.Direct(piece.first > next ? piece.first : piece.next);
            }
            Pointer stored = piece.stored;
            if (piece.first != next || stored == null || (bytes > 0 && bytes + stored.length() > maxBytes)) {
                return pointers.isEmpty() ? Route.WAIT : new Route.Load(pointers);
            }
            pointers.add(stored);
            bytes += stored.length();
            next = piece.next;
        }
        if (!pointers.isEmpty()) {
            return new Route.Load(pointers);
        }
        return offset < cursor ? new Route.Direct(cursor) : Route.WAIT;
    }

    /** An object is being written with the records in {@code [first, next)}. Does nothing if the cursor has passed them. */
    public void collected(long first, long next, long nowMs) {
        if (next > cursor) {
            pieces.add(new Piece(first, next, nowMs));
            cursor = next;
        }
    }

    /** The store has the piece that begins at this offset. */
    public void stored(long first, Pointer pointer) {
        pieces.stream().filter(piece -> piece.first == first).forEach(piece -> piece.stored = pointer);
    }

    /** The records below this offset do not go through the store. */
    public void skipTo(long offset) {
        cursor = Math.max(cursor, offset);
    }

    /**
     * Forgets the pieces that all followers in sync have, and the stored ones that were collected before {@code oldestMs}.
     *
     * @return whether a follower that waits may have another route now
     */
    public boolean trim(long highWatermark, long oldestMs) {
        long before = storedEnd();
        pieces.removeIf(piece -> piece.next <= highWatermark || (piece.stored != null && piece.collectedMs < oldestMs));
        skipTo(highWatermark);
        return storedEnd() != before;
    }

    /** For how long a record of the log has at least waited for the store. It must be asked regularly. */
    public long lateMs(long logEnd, long nowMs) {
        if (storedEnd() >= markedEnd) {
            markedEnd = logEnd;
            markedMs = nowMs;
        }
        return nowMs - markedMs;
    }
}
