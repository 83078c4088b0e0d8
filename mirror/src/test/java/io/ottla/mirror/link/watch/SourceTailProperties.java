package io.ottla.mirror.link.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.watch.SourceTail.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SourceTailProperties {
    private static final long PROMOTED_AT = 100;

    static LongStream seeds() {
        return LongStream.range(0, 200);
    }

    /** The source gets markers, copies that may repeat or skip, and in some runs records of its own. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void findsTheFirstRecordThatIsNoCopyHoweverOftenItIsInterrupted(long seed) {
        Random random = new Random(seed * 7_919);
        boolean stamped = random.nextInt(4) == 0;
        List<Entry> here = new ArrayList<>();
        for (int count = 1 + random.nextInt(300); here.size() < count; ) {
            here.add(new Entry(here.size(), 1_000 + here.size() + random.nextInt(50), stamped, random.nextInt(100)));
        }
        List<Entry> source = new ArrayList<>();
        long end = PROMOTED_AT + random.nextInt(200);
        long firstOwn = -1;
        int next = 0;
        for (long offset = PROMOTED_AT; offset < end; offset++) {
            int kind = random.nextInt(150);
            next = Math.floorMod(next + random.nextInt(4) - 1, here.size());
            Entry original = here.get(next);
            if (kind == 0) {
                // Without the broker's time, even the same content is a record of its own.
                source.add(new Entry(offset, 5_000, stamped, stamped ? -1 : original.content()));
                firstOwn = firstOwn < 0 ? offset : firstOwn;
            } else if (kind > 30) {
                source.add(new Entry(offset, stamped ? 9_000 : original.timeMs(), stamped, original.content()));
            }
        }

        SourceTail tail = new SourceTail(PROMOTED_AT, false);
        for (int pass = 0; pass < 300 && !tail.missing() && tail.offset() < end; pass++) {
            tail = compare(tail.offset(), 0, end, source, here, random::nextBoolean);
        }

        assertThat(tail).isEqualTo(firstOwn < 0 ? new SourceTail(end, false) : new SourceTail(firstOwn, true));
    }

    @Test
    void offsetsThatTheSourceHasDeletedAreMissingUnlessCopiesFollow() {
        List<Entry> record = List.of(new Entry(150, 7, false, 1));

        assertThat(compare(100, 150, 150, List.of(), record, () -> true)).isEqualTo(new SourceTail(100, true));
        assertThat(compare(100, 150, 151, record, List.of(), () -> true)).isEqualTo(new SourceTail(100, true));
        assertThat(compare(100, 150, 151, record, record, () -> true)).isEqualTo(new SourceTail(151, false));
    }

    private static SourceTail compare(
            long from, long start, long end, List<Entry> source, List<Entry> here, BooleanSupplier mayGoOn) {
        return SourceTail.compare(
                from,
                start,
                end,
                source.stream().filter(entry -> entry.offset() >= from).iterator(),
                timeMs -> here.stream()
                        .dropWhile(entry -> entry.timeMs() < timeMs)
                        .iterator(),
                mayGoOn);
    }
}
