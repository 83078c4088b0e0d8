package org.apache.kafka.streams.kstream;

import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.KeyValueStore;

/** An unbounded sequence of records. */
@SuppressWarnings("overloads") // The published API has these overloads.
public interface KStream<K, V> extends KStreamJoins<K, V> {
    default KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, Named.GENERATED);
    }

    KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    default KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, Named.GENERATED);
    }

    KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named);

    default <KOut, VOut> KStream<KOut, VOut> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KOut, ? extends VOut>>>
                    mapper) {
        return flatMap(mapper, Named.GENERATED);
    }

    <KR, VOut> KStream<KR, VOut> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VOut>>>
                    mapper,
            Named named);

    default <VOut> KStream<K, VOut> flatMapValues(ValueMapper<? super V, ? extends Iterable<? extends VOut>> mapper) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, Iterable<? extends VOut>> withKey = (key, value) -> mapper.apply(value);
        return flatMapValues(withKey, Named.GENERATED);
    }

    default <VOut> KStream<K, VOut> flatMapValues(
            ValueMapper<? super V, ? extends Iterable<? extends VOut>> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, Iterable<? extends VOut>> withKey = (key, value) -> mapper.apply(value);
        return flatMapValues(withKey, named);
    }

    default <VOut> KStream<K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper) {
        return flatMapValues(mapper, Named.GENERATED);
    }

    <VOut> KStream<K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper, Named named);

    default void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, Named.GENERATED);
    }

    void foreach(ForeachAction<? super K, ? super V> action, Named named);

    /** Groups by a new key, through a repartition topic. */
    default <KOut> KGroupedStream<KOut, V> groupBy(KeyValueMapper<? super K, ? super V, KOut> mapper) {
        return groupBy(mapper, Grouped.with(null, null));
    }

    <KOut> KGroupedStream<KOut, V> groupBy(KeyValueMapper<? super K, ? super V, KOut> mapper, Grouped<KOut, V> grouped);

    /** Groups by the current key, and repartitions only if an earlier step may have changed it. */
    default KGroupedStream<K, V> groupByKey() {
        return groupByKey(Grouped.with(null, null));
    }

    KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped);

    /** Replaces key and value. The next join or aggregation repartitions the stream. */
    default <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut, ? extends VOut>> mapper) {
        return map(mapper, Named.GENERATED);
    }

    <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KOut, ? extends VOut>> mapper,
            Named named);

    /** Replaces the value and causes no repartitioning. */
    default <VOut> KStream<K, VOut> mapValues(ValueMapper<? super V, ? extends VOut> mapper) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VOut> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, Named.GENERATED);
    }

    default <VOut> KStream<K, VOut> mapValues(ValueMapper<? super V, ? extends VOut> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VOut> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, named);
    }

    default <VOut> KStream<K, VOut> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper) {
        return mapValues(mapper, Named.GENERATED);
    }

    <VOut> KStream<K, VOut> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper, Named named);

    /** Combines two streams. Order is kept within each, but not between them. */
    default KStream<K, V> merge(KStream<K, V> stream) {
        return merge(stream, Named.GENERATED);
    }

    KStream<K, V> merge(KStream<K, V> stream, Named named);

    default KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, Named.GENERATED);
    }

    KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named);

    void print(Printed<K, V> printed);

    /** Runs a processor with access to the named stores. It counts as a change of key. */
    default <KOut, VOut> KStream<KOut, VOut> process(
            ProcessorSupplier<? super K, ? super V, ? extends KOut, ? extends VOut> supplier, String... names) {
        return process(supplier, Named.GENERATED, names);
    }

    <KOut, VOut> KStream<KOut, VOut> process(
            ProcessorSupplier<? super K, ? super V, ? extends KOut, ? extends VOut> supplier,
            Named named,
            String... names);

    /** Runs a processor that cannot change the key. */
    default <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> supplier, String... names) {
        return processValues(supplier, Named.GENERATED, names);
    }

    <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> supplier, Named named, String... names);

    /** Passes records through an internal topic. Null keys are dropped unless a left or outer join follows. */
    default KStream<K, V> repartition() {
        return repartition(Repartitioned.with(null, null));
    }

    KStream<K, V> repartition(Repartitioned<K, V> repartitioned);

    /** Replaces the key. The next join or aggregation repartitions the stream. */
    default <KOut> KStream<KOut, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends KOut> mapper) {
        return selectKey(mapper, Named.GENERATED);
    }

    <KOut> KStream<KOut, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends KOut> mapper, Named named);

    /** Sends each record to the first branch whose predicate accepts it. */
    default BranchedKStream<K, V> split() {
        return split(Named.GENERATED);
    }

    BranchedKStream<K, V> split(Named named);

    default void to(String name) {
        to(name, Produced.with(null, null));
    }

    void to(String name, Produced<K, V> produced);

    default void to(TopicNameExtractor<K, V> extractor) {
        to(extractor, Produced.with(null, null));
    }

    void to(TopicNameExtractor<K, V> extractor, Produced<K, V> produced);

    /** Reads records as updates. A null value deletes its key. */
    default KTable<K, V> toTable() {
        return toTable(Named.GENERATED, Materialized.absent());
    }

    default KTable<K, V> toTable(Named named) {
        return toTable(named, Materialized.absent());
    }

    default KTable<K, V> toTable(Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return toTable(Named.GENERATED, materialized);
    }

    KTable<K, V> toTable(Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);
}
