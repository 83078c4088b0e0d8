package io.ottla.multinode.oracle;

import static io.ottla.multinode.oracle.Certain.ONLY_REPEATS;
import static io.ottla.multinode.oracle.Certain.ORDER;
import static io.ottla.multinode.oracle.Certain.TIMESTAMPS;
import static io.ottla.multinode.oracle.TableShapes.ADD;
import static io.ottla.multinode.oracle.TableShapes.RETRACTED;
import static io.ottla.multinode.oracle.TableShapes.SUBTRACT;

import io.ottla.multinode.oracle.Input.Trait;
import io.ottla.multinode.oracle.Output.Kind;
import java.time.Duration;
import java.util.Locale;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.processor.StateStore;

/**
 * Generates windowed aggregates. Directly on an input, where one partition decides stream time, the grace period is tight: windows
 * close and expire all the time. Elsewhere it is wide, and only the last phase closes windows.
 */
record WindowShapes(Application app) {
    private static final Duration SIZE = Duration.ofSeconds(10);
    private static final Duration FOR_EVER = Duration.ofDays(200 * 365);

    private enum Shape {
        TUMBLING,
        HOPPING,
        SLIDING,
        SESSION;

        Serde<Windowed<String>> keys() {
            return this == SESSION
                    ? WindowedSerdes.sessionWindowedSerdeFrom(String.class)
                    : WindowedSerdes.timeWindowedSerdeFrom(String.class, SIZE.toMillis());
        }

        /** Whether a record reads other windows than its own. */
        boolean readsNeighbours() {
            return this == SLIDING || this == SESSION;
        }
    }

    private enum Emit {
        UPDATES,
        ON_CLOSE,
        SUPPRESSED
    }

    /** Writes a windowed table with its windowed keys, perhaps behind a repartition topic that has them too. */
    void write(int depth, Need need) {
        Shape shape = Shape.values()[app.below(Shape.values().length)];
        var table = aggregate(depth, need, shape, Emit.UPDATES);
        switch (app.below(3)) {
            case 0 -> table = repartitioned(table, shape, need);
            case 1 -> table = shape.readsNeighbours() ? table : regroupedByWindow(table, shape, need);
            default -> {}
        }
        app.write(Kind.TABLE, table, shape.keys());
    }

    /** Only time windows: {@link KafkaFaults#SESSION_OF_ONE_INSTANT}, {@link KafkaFaults#OLD_VALUE_OF_NEW_WINDOW}. */
    Flow<KTable<String, String>> regrouped(int depth, Need need) {
        Shape shape = app.oneIn(2) ? Shape.TUMBLING : Shape.HOPPING;
        var in = aggregate(depth, need.with(app.partitions()), shape, Emit.UPDATES);
        KTable<String, String> table = in.dsl()
                .groupBy(
                        (key, value) -> KeyValue.pair(app.keyOf(label(key)), value),
                        Grouped.with(Serdes.String(), Serdes.String()))
                .aggregate(() -> "", ADD, SUBTRACT, app.store(need));
        return in.then("groupBy.aggregate", table).without(RETRACTED);
    }

    /** Final results or suppressed updates. They come late, so no operator that heeds time may follow. */
    Flow<KStream<String, String>> delayed(int depth, Need need) {
        // KafkaFaults.STALE_BUFFER_TIME
        if (app.oneIn(5) && !Script.of(app.seed).steps().contains(Script.Step.SWAP)) {
            app.buffers = true;
            return rateLimited(need);
        }
        Shape shape = Shape.values()[app.below(Shape.values().length)];
        var in = aggregate(depth, need.with(app.partitions()), shape, app.oneIn(2) ? Emit.ON_CLOSE : Emit.SUPPRESSED);
        KStream<String, String> results =
                in.dsl().toStream().map((key, value) -> KeyValue.pair(key.key(), Tally.plus(value, label(key))));
        return in.then("toStream", results).without(ORDER, ONLY_REPEATS);
    }

    /** Which updates pass depends on each one before, so a replay changes them. */
    private Flow<KStream<String, String>> rateLimited(Need need) {
        var in = app.tables.source(need.inTime().withoutCaches());
        BufferConfig<?> buffer = app.oneIn(2) ? BufferConfig.unbounded() : BufferConfig.maxRecords(3);
        Suppressed<String> how = Suppressed.untilTimeLimit(SIZE, buffer);
        return in.then("untilTimeLimit", in.dsl().suppress(how).toStream()).without(Certain.NO_LOSS, ONLY_REPEATS);
    }

    private static String label(Windowed<String> key) {
        return "W" + key.window().start() + "-" + key.window().end();
    }

    private Flow<KTable<Windowed<String>, String>> aggregate(int depth, Need need, Shape shape, Emit emit) {
        boolean tight = depth <= 0 ? !app.oneIn(4) : app.oneIn(4);
        // KafkaFaults.SUPPRESSED_TOO_EARLY
        boolean late = tight && !app.oneIn(3) && !(emit == Emit.SUPPRESSED && shape.readsNeighbours());
        var in = late
                ? app.streams.source(need.inTime(), Trait.LATE)
                : tight ? app.streams.source(need.inTime()) : app.streams.any(depth, need.inTime());
        app.slides |= shape == Shape.SLIDING;
        Duration grace = tight ? Phases.TIGHT_GRACE : Phases.WIDE_GRACE;
        // KafkaFaults.EXPIRED_BEFORE_EMITTED and EXPIRED_BUT_CACHED
        boolean keep = emit == Emit.ON_CLOSE || (late && shape.readsNeighbours());
        KTable<Windowed<String>, String> table = aggregate(app.tables.group(in), shape, grace, emit, need, keep);
        if (emit == Emit.SUPPRESSED) {
            table = table.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()));
        }
        String text = shape + "[" + (tight ? "tight " : "wide ") + emit + "]";
        var flow = in.then(text.toLowerCase(Locale.ROOT), table).aggregated();
        return shape == Shape.SLIDING ? flow.unless(ORDER, TIMESTAMPS) : flow;
    }

    private KTable<Windowed<String>, String> aggregate(
            KGroupedStream<String, String> group, Shape shape, Duration grace, Emit emit, Need need, boolean keep) {
        EmitStrategy strategy = emit == Emit.ON_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        if (shape == Shape.SESSION) {
            var sessions = group.windowedBy(SessionWindows.ofInactivityGapAndGrace(SIZE, grace))
                    .emitStrategy(strategy);
            return app.oneIn(2)
                    ? sessions.reduce(Tally::plus, store(need, keep))
                    : sessions.aggregate(() -> "", ADD, (key, one, other) -> Tally.plus(one, other), store(need, keep));
        }
        TimeWindows fixed = TimeWindows.ofSizeAndGrace(SIZE, grace);
        var windows = (shape == Shape.SLIDING
                        ? group.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(SIZE, grace))
                        : group.windowedBy(shape == Shape.HOPPING ? fixed.advanceBy(SIZE.dividedBy(2)) : fixed))
                .emitStrategy(strategy);
        return app.oneIn(2)
                ? windows.reduce(Tally::plus, store(need, keep))
                : windows.aggregate(() -> "", ADD, store(need, keep));
    }

    private <S extends StateStore> Materialized<String, String, S> store(Need need, boolean keep) {
        Materialized<String, String, S> store = app.store(need);
        return keep ? store.withRetention(FOR_EVER) : store;
    }

    private Flow<KTable<Windowed<String>, String>> repartitioned(
            Flow<KTable<Windowed<String>, String>> in, Shape shape, Need need) {
        int partitions = app.partitions();
        KTable<Windowed<String>, String> table = in.dsl()
                .toStream()
                .repartition(Repartitioned.with(shape.keys(), Serdes.String()).withNumberOfPartitions(partitions))
                .toTable(app.store(need, shape.keys(), true));
        return in.then("repartition[" + partitions + "].toTable", table);
    }

    private Flow<KTable<Windowed<String>, String>> regroupedByWindow(
            Flow<KTable<Windowed<String>, String>> in, Shape shape, Need need) {
        KTable<Windowed<String>, String> table = in.dsl()
                .groupBy(
                        (key, value) -> KeyValue.pair(new Windowed<>(app.keyOf(key.key()), key.window()), value),
                        Grouped.with(shape.keys(), Serdes.String()))
                .aggregate(() -> "", ADD, SUBTRACT, app.store(need, shape.keys(), app.oneIn(2)));
        return in.then("groupByWindow.aggregate", table).without(RETRACTED);
    }
}
