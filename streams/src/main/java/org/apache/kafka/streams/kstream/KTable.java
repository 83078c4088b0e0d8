package org.apache.kafka.streams.kstream;

import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueStore;

/** The latest value of each key. */
@SuppressWarnings("overloads") // The published API has these overloads.
public interface KTable<K, V> extends KTableJoins<K, V> {
    /** Turns updates that fail the predicate into deletions. */
    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, Named.GENERATED, Materialized.absent());
    }

    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, named, Materialized.absent());
    }

    default KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return filter(predicate, Named.GENERATED, materialized);
    }

    KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, Named.GENERATED, Materialized.absent());
    }

    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        return filterNot(predicate, named, Materialized.absent());
    }

    default KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return filterNot(predicate, Named.GENERATED, materialized);
    }

    KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    /** Regroups rows. An update subtracts the old value from its group, then adds the new one. */
    default <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper) {
        return groupBy(mapper, Grouped.with(null, null));
    }

    <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper,
            Grouped<KR, VR> grouped);

    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VR> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, Named.GENERATED, Materialized.absent());
    }

    default <VR> KTable<K, VR> mapValues(ValueMapper<? super V, ? extends VR> mapper, Named named) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VR> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, named, Materialized.absent());
    }

    default <VR> KTable<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper) {
        return mapValues(mapper, Named.GENERATED, Materialized.absent());
    }

    default <VR> KTable<K, VR> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named) {
        return mapValues(mapper, named, Materialized.absent());
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VR> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, Named.GENERATED, materialized);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapper<? super V, ? extends VR> mapper,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(mapper, "mapper cannot be null");
        ValueMapperWithKey<K, V, VR> withKey = (key, value) -> mapper.apply(value);
        return mapValues(withKey, named, materialized);
    }

    default <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return mapValues(mapper, Named.GENERATED, materialized);
    }

    <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /** The store's name, or null if the application did not name it. */
    String queryableStoreName();

    /** Holds updates back. Only stream time or a full buffer releases them, never the clock. */
    KTable<K, V> suppress(Suppressed<? super K> suppressed);

    /** Emits each update. A deletion has a null value. */
    default KStream<K, V> toStream() {
        return toStream(Named.GENERATED);
    }

    KStream<K, V> toStream(Named named);

    default <KR> KStream<KR, V> toStream(KeyValueMapper<? super K, ? super V, ? extends KR> mapper) {
        return toStream(mapper, Named.GENERATED);
    }

    <KR> KStream<KR, V> toStream(KeyValueMapper<? super K, ? super V, ? extends KR> mapper, Named named);

    default <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier, String... names) {
        return transformValues(supplier, Materialized.absent(), Named.GENERATED, names);
    }

    default <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            Named named,
            String... names) {
        return transformValues(supplier, Materialized.absent(), named, names);
    }

    default <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized,
            String... names) {
        return transformValues(supplier, materialized, Named.GENERATED, names);
    }

    <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized,
            Named named,
            String... names);
}
