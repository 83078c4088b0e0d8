package io.ottla.streams.oracle;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.ProcessorContext;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;

/** Appends one of the less common operators to a generated topology. */
record RandomSteps(RandomTopology topology, Random random) {
    private static final Aggregator<String, String, String> ADD = (key, value, sum) -> RandomTopology.both(sum, value);
    private static final Merger<String, String> MERGE = (key, first, second) -> RandomTopology.both(first, second);

    KStream<String, String> stream(KStream<String, String> input) {
        return switch (random.nextInt(5)) {
            case 0 -> input.flatMap((key, value) -> List.of(KeyValue.pair(key, value), KeyValue.pair("k1", key)));
            case 1 -> input.peek((key, value) -> {});
            case 2 ->
                input.groupByKey().reduce(RandomTopology::both).toStream((key, value) -> RandomTopology.key(value));
            case 3 -> marked(input);
            default ->
                input.join(
                        topology.builder.globalTable(
                                topology.topic(),
                                Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(topology.name())),
                        (key, value) -> RandomTopology.key(value),
                        (key, value, other) -> key + value + other);
        };
    }

    static KStream<String, String> marked(KStream<String, String> input) {
        return input.processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
            @Override
            public void process(FixedKeyRecord<String, String> record) {
                context()
                        .forward(record.withValue(
                                record.value() + "@" + context().currentStreamTimeMs()));
            }
        });
    }

    KStream<String, String> windowed(KGroupedStream<String, String> group, KGroupedStream<String, String> other) {
        var time = TimeWindows.ofSizeAndGrace(topology.span(), topology.span());
        var sliding = SlidingWindows.ofTimeDifferenceAndGrace(topology.span(), topology.span());
        var session = SessionWindows.ofInactivityGapAndGrace(topology.span(), topology.span());
        var both = group.cogroup(ADD).cogroup(other, ADD);
        KTable<Windowed<String>, ?> table = switch (random.nextInt(12)) {
            case 0 -> group.windowedBy(time).count();
            case 1 -> group.windowedBy(sliding).count();
            case 2 -> group.windowedBy(session).count();
            case 3 -> group.windowedBy(time).count(Materialized.with(null, null));
            case 4 -> group.windowedBy(sliding).count(Materialized.with(null, null));
            case 5 -> group.windowedBy(session).count(Materialized.with(null, null));
            case 6 -> group.windowedBy(time).aggregate(() -> "", ADD, topology.store());
            case 7 -> group.windowedBy(sliding).aggregate(() -> "", ADD, topology.store());
            case 8 -> group.windowedBy(session).aggregate(() -> "", ADD, MERGE, topology.store());
            case 9 -> both.windowedBy(time).aggregate(() -> "", topology.store());
            case 10 -> both.windowedBy(sliding).aggregate(() -> "", topology.store());
            default -> both.windowedBy(session).aggregate(() -> "", MERGE, topology.store());
        };
        return table.toStream().map((key, value) -> KeyValue.pair(key.key(), key + "=" + value));
    }

    KTable<String, String> table(KTable<String, String> input) {
        return switch (random.nextInt(8)) {
            case 0 -> input.suppress(Suppressed.untilTimeLimit(topology.span(), Suppressed.BufferConfig.maxRecords(2)));
            case 1 ->
                input.suppress(Suppressed.<String>untilTimeLimit(
                                topology.span(), Suppressed.BufferConfig.maxBytes(60 + random.nextInt(60)))
                        .withName(topology.name()));
            case 2 -> input.mapValues((key, value) -> key + value, topology.store());
            case 3 -> input.filterNot((key, value) -> value.hashCode() % 3 == 0);
            case 4 -> regroup(input).count().mapValues(count -> "c" + count);
            case 5 ->
                regroup(input)
                        .aggregate(
                                () -> "", ADD, (key, value, sum) -> RandomTopology.both(value, sum), topology.store());
            case 6 -> input.transformValues(Prefixer::new);
            default -> input.transformValues(Prefixer::new, topology.store());
        };
    }

    private static KGroupedTable<String, String> regroup(KTable<String, String> input) {
        return input.groupBy((key, value) -> KeyValue.pair(RandomTopology.key(value), value));
    }

    private static final class Prefixer implements ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            return value == null ? null : key + value;
        }

        @Override
        public void close() {}
    }
}
