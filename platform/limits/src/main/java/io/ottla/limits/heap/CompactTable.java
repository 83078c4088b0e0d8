package io.ottla.limits.heap;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;
import org.jspecify.annotations.Nullable;

/**
 * A linked hash table for millions of small things. A row is its own key and link, so it costs at most 24 bytes beside its fields. The
 * table shrinks when rows go. Not thread-safe.
 */
public final class CompactTable<R extends CompactTable.Row> {
    /** Spreads consecutive numbers, which would form one long run in the table. */
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private ImplicitLinkedHashCollection<R> rows = new ImplicitLinkedHashCollection<>();
    private int mostRows;

    /** A row. Its {@code equals} and {@code hashCode} read only its key. */
    public abstract static class Row implements ImplicitLinkedHashCollection.Element {
        private int prev = ImplicitLinkedHashCollection.INVALID_INDEX;
        private int next = ImplicitLinkedHashCollection.INVALID_INDEX;

        /** The hash code for a key that is a number. */
        protected static int hashOf(long key) {
            return (int) ((key * GOLDEN_RATIO) >>> Integer.SIZE);
        }

        @Override
        public final int prev() {
            return prev;
        }

        @Override
        public final void setPrev(int index) {
            prev = index;
        }

        @Override
        public final int next() {
            return next;
        }

        @Override
        public final void setNext(int index) {
            next = index;
        }
    }

    /** The row with the same key as this one. */
    public @Nullable R find(R key) {
        return rows.find(key);
    }

    /** Adds a row with a new key as the last. */
    public void add(R row) {
        rows.mustAdd(row);
        mostRows = Math.max(mostRows, rows.size());
    }

    /** Makes one of the table's rows the last. */
    public void moveToEnd(R row) {
        rows.moveToEnd(row);
    }

    /** Removes the row with the same key as this one. */
    public void remove(R key) {
        rows.remove(key);
        shrink();
    }

    /** Goes through the rows from the first while {@code goesOn} holds for them, and removes those that are {@code due}. */
    public void removeWhile(Predicate<R> goesOn, Predicate<R> due) {
        for (Iterator<R> each = rows.iterator(); each.hasNext(); ) {
            R row = each.next();
            if (!goesOn.test(row)) {
                break;
            }
            if (due.test(row)) {
                each.remove();
            }
        }
        shrink();
    }

    /** The rows in their order. The view is valid until the next change. */
    public Collection<R> all() {
        return Collections.unmodifiableCollection(rows);
    }

    /** How many rows it has. */
    public int size() {
        return rows.size();
    }

    private void shrink() {
        if (rows.size() < mostRows / 2) {
            ImplicitLinkedHashCollection<R> smaller = new ImplicitLinkedHashCollection<>(rows.size());
            for (R row : rows.stream().toList()) {
                row.setPrev(ImplicitLinkedHashCollection.INVALID_INDEX);
                row.setNext(ImplicitLinkedHashCollection.INVALID_INDEX);
                smaller.mustAdd(row);
            }
            rows = smaller;
            mostRows = rows.size();
        }
    }
}
