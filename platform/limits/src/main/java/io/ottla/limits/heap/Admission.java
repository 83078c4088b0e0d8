package io.ottla.limits.heap;

import io.ottla.limits.fairness.Fairness;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides who gets more of a heap (safety rule P2). A request passes by the first row that fits it. Pure.
 *
 * <pre>
 * a request passes if                               reason
 * ------------------------------------------------  -------------------------------------------------------------
 * it adds nothing                                   An operator can always delete.
 * the heap stays within the limit of its Kind       The heap is not short.
 * its share stays within 1/128 of the heap          Deleting a schema needs a producer and a transaction.
 * its holder has at most 1/8 of the free reserve    Whoever has filled the heap gets no more, and a newcomer does.
 *   A holder with an invented name gets 3/4 of the  A user without a login can become many holders by new names.
 *   reserve once its share has 3/16 of the heap,    Another share must still get room.
 *   and 1/4 once similar names have that much.      Another prefix in the same share must still get room.
 * half of the reserve stays free, and another       A team of middling size goes on when the largest is refused.
 *   holder has 8 times as much
 * </pre>
 */
final class Admission {
    private static final int FREE_FOR_EACH = 8;

    private final long sixteenth;

    /** What is asked for. Its limit and the reserve above it are in sixteenths of the heap. */
    enum Kind {
        /** A new thing. The serial collector keeps a third of the heap for young objects, and pauses all the time above 5/8. */
        NEW(10, 2),
        /** More for a thing that exists, as when a member joins its group. Work that runs is refused after new work. */
        GROWTH(11, 2),
        /** What the node has stored. It was admitted before, so it is refused last. */
        LOAD(12, 1);

        private final int limit;
        private final int reserve;

        Kind(int limit, int reserve) {
            this.limit = limit;
            this.reserve = reserve;
        }
    }

    /**
     * A request, and the bytes that are held before it.
     *
     * @param all of all held shares
     * @param share of the holder's share
     * @param own of the holder
     * @param holdings gives all holders; the first three rows do not call it
     */
    record Request(
            Holder holder, long more, long all, long share, long own, Supplier<Stream<HeapAccount.Holding>> holdings) {}

    Admission(long heapBytes) {
        sixteenth = heapBytes / 16;
    }

    long limit(Kind kind) {
        return kind.limit * sixteenth;
    }

    /** Where the reserve of a kind ends. */
    long end(Kind kind) {
        return (kind.limit + kind.reserve) * sixteenth;
    }

    boolean admits(Kind kind, Request request) {
        if (request.more() <= 0
                || request.all() + request.more() <= limit(kind)
                || isSmall(request.share() + request.more())) {
            return true;
        }
        long reserve = (long) (kind.reserve * sixteenth * partOfReserve(request));
        return new Fairness(limit(kind), reserve, FREE_FOR_EACH).admits(request.all(), request.own(), request.more())
                || (request.all() + request.more() <= limit(kind) + reserve / 2 && isFarBehindAnother(request));
    }

    /** A load has no holder, so only the first four rows apply. {@code loaded} is what it has taken so far. */
    boolean admitsLoad(long all, long share, long loaded) {
        return isSmall(share)
                || new Fairness(limit(Kind.LOAD), Kind.LOAD.reserve * sixteenth, FREE_FOR_EACH).admits(all, loaded, 0);
    }

    private boolean isSmall(long share) {
        return share <= sixteenth / 8;
    }

    private double partOfReserve(Request request) {
        long much = 3 * sixteenth;
        if (!request.holder().isChosen() || request.share() < much) {
            return 1;
        }
        long ofSimilar = request.holdings()
                .get()
                .filter(other -> other.holder().resembles(request.holder()))
                .mapToLong(HeapAccount.Holding::bytes)
                .sum();
        return ofSimilar < much ? 0.75 : 0.25;
    }

    private static boolean isFarBehindAnother(Request request) {
        return request.holdings()
                .get()
                .anyMatch(other -> other.bytes() / FREE_FOR_EACH >= request.own() + request.more());
    }
}
