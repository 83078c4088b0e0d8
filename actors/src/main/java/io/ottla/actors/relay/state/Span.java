package io.ottla.actors.relay.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One read of an object, which covers these pointers. They are in order. */
public record Span(List<Pointer> pointers) {
    /** A request costs money and bytes do not, so a read also covers gaps of this size. */
    private static final int LARGEST_GAP = 1 << 20;

    /** The fewest reads that cover the pointers. */
    public static List<Span> covering(Stream<Pointer> pointers) {
        List<List<Pointer>> groups = new ArrayList<>();
        pointers.sorted(Comparator.comparingLong((Pointer one) -> one.object().process())
                        .thenComparingLong(one -> one.object().number())
                        .thenComparingInt(Pointer::position))
                .forEachOrdered(next -> {
                    Pointer last = groups.isEmpty() ? null : groups.getLast().getLast();
                    if (last == null
                            || !last.object().equals(next.object())
                            || next.position() - last.end() > LARGEST_GAP) {
                        groups.add(new ArrayList<>());
                    }
                    groups.getLast().add(next);
                });
        return groups.stream().map(Span::new).toList();
    }

    /** The name of its object. */
    public String object() {
        return pointers.getFirst().object().text();
    }

    /** Where it begins in its object. */
    public int position() {
        return pointers.getFirst().position();
    }

    /** How many bytes it reads. */
    public int length() {
        return pointers.getLast().end() - position();
    }
}
