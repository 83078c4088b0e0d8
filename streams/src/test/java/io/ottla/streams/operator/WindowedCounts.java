package io.ottla.streams.operator;

import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;

/** Counts topic "in" in the store "counts", and writes "key start end" with the count to "out". */
record WindowedCounts(Kind kind, Results results) {
    static final long MINUTE = 60_000;

    private static final Duration SIZE = Duration.ofMillis(MINUTE);
    private static final Duration GRACE = Duration.ofSeconds(10);

    enum Kind {
        TUMBLING,
        HOPPING,
        SLIDING,
        SESSION
    }

    enum Results {
        UPDATES,
        SUPPRESSED,
        ON_CLOSE
    }

    StreamsBuilder builder() {
        StreamsBuilder builder = new StreamsBuilder();
        var group = builder.<String, String>stream("in").groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
        EmitStrategy emit = results == Results.ON_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        TimeWindows fixed = TimeWindows.ofSizeAndGrace(SIZE, GRACE);
        KTable<Windowed<String>, Long> counts = switch (kind) {
            case TUMBLING, HOPPING ->
                group.windowedBy(kind == Kind.HOPPING ? fixed.advanceBy(SIZE.dividedBy(2)) : fixed)
                        .emitStrategy(emit)
                        .count(Materialized.as("counts"));
            case SLIDING ->
                group.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(SIZE, GRACE))
                        .emitStrategy(emit)
                        .count(Materialized.as("counts"));
            case SESSION ->
                group.windowedBy(SessionWindows.ofInactivityGapAndGrace(SIZE.dividedBy(3), GRACE))
                        .emitStrategy(emit)
                        .count(Materialized.as("counts"));
        };
        if (results == Results.SUPPRESSED) {
            counts = counts.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())
                    .withName("held"));
        }
        counts.toStream()
                .filter((window, count) -> count != null)
                .map((window, count) -> KeyValue.pair(
                        window.key() + " " + window.window().start() + " "
                                + window.window().end(),
                        "" + count))
                .to("out");
        return builder;
    }
}
