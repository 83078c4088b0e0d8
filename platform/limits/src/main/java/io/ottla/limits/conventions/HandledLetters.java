package io.ottla.limits.conventions;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Which dead letters of one share partition are redriven or dismissed. A range may also cover the letters of other partitions and groups,
 * and says nothing of those. So letters that are handled in their order form one range.
 *
 * @param books one for each partition that has had such a letter. A book keeps its place in the list
 */
public record HandledLetters(List<HandledLetters.Book> books) {
    /** No letter. */
    public static final HandledLetters NONE = new HandledLetters(List.of());

    private static final int BOOK_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;
    private static final int RANGE_BYTES = 2 * Long.BYTES;

    /** A partition of a topic with dead letters. */
    public record Source(Uuid topicId, int partition) {}

    /** The offsets from {@code first} to {@code last}, both included. */
    public record Range(long first, long last) {}

    /** The handled offsets of one source, in order. No two ranges touch. */
    public record Book(Source source, List<Range> ranges) {
        private boolean has(long offset) {
            int found =
                    Collections.binarySearch(ranges, new Range(offset, offset), Comparator.comparingLong(Range::last));
            int index = found < 0 ? -found - 1 : found;
            return index < ranges.size() && ranges.get(index).first() <= offset;
        }

        private Book with(Range added) {
            List<Range> all = new ArrayList<>();
            Range joined = added;
            for (Range range : ranges) {
                if (range.last() < joined.first() - 1 || range.first() - 1 > joined.last()) {
                    all.add(range);
                } else {
                    joined = new Range(Math.min(range.first(), joined.first()), Math.max(range.last(), joined.last()));
                }
            }
            all.add(joined);
            all.sort(Comparator.comparingLong(Range::first));
            return new Book(source, List.copyOf(all));
        }
    }

    /** Whether the share partition's letter at this offset is handled. */
    public boolean has(Source source, long offset) {
        int index = indexOf(source);
        return index >= 0 && books.get(index).has(offset);
    }

    /** The first offset of the source that may have a letter which is not handled. */
    public long firstOpen(Source source) {
        return has(source, 0) ? books.get(indexOf(source)).ranges().getFirst().last() + 1 : 0;
    }

    /** The place of the source's book; -1 without one. */
    public int indexOf(Source source) {
        for (int index = 0; index < books.size(); index++) {
            if (books.get(index).source().equals(source)) {
                return index;
            }
        }
        return -1;
    }

    /** These and the letters in that range. */
    public HandledLetters with(Source source, Range range) {
        List<Book> all = new ArrayList<>(books);
        int index = indexOf(source);
        if (index < 0) {
            all.add(new Book(source, List.of(range)));
        } else {
            all.set(index, books.get(index).with(range));
        }
        return new HandledLetters(List.copyOf(all));
    }

    /** How many ranges all books have. */
    public int ranges() {
        return books.stream().mapToInt(book -> book.ranges().size()).sum();
    }

    /** Its form in a stored state and in a message. */
    public byte[] toBytes() {
        byte[] bytes = new byte[Integer.BYTES + books.size() * BOOK_BYTES + ranges() * RANGE_BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes).putInt(books.size());
        for (Book book : books) {
            put(out, book.source()).putInt(book.ranges().size());
            book.ranges().forEach(range -> out.putLong(range.first()).putLong(range.last()));
        }
        return bytes;
    }

    /**
     * Reads that form.
     *
     * @throws java.nio.BufferUnderflowException if it is cut short
     */
    public static HandledLetters read(ByteBuffer in) {
        List<Book> books = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            Source source = source(in);
            List<Range> ranges = new ArrayList<>();
            IntStream.range(0, in.getInt()).forEach(_ -> ranges.add(new Range(in.getLong(), in.getLong())));
            books.add(new Book(source, List.copyOf(ranges)));
        }
        return new HandledLetters(List.copyOf(books));
    }

    static ByteBuffer put(ByteBuffer out, Source source) {
        return out.putLong(source.topicId().getMostSignificantBits())
                .putLong(source.topicId().getLeastSignificantBits())
                .putInt(source.partition());
    }

    static Source source(ByteBuffer in) {
        return new Source(new Uuid(in.getLong(), in.getLong()), in.getInt());
    }
}
