package org.apache.kafka.streams.kstream;

import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;

/** The joins of a table. Applications use them through {@link KTable}. */
@SuppressWarnings("overloads") // The published API has these overloads.
public interface KTableJoins<K, V> {
    /** Joins by key, or by foreign key if an extractor is given. Updates of both tables trigger it. */
    default <VO, VR> KTable<K, VR> join(KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(table, joiner, Named.GENERATED, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return join(table, joiner, named, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> join(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(table, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> join(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return join(table, withKey, joiner, TableJoined.with(null, null), Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return join(table, function, joiner, TableJoined.with(null, null), Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return join(table, withKey, joiner, joined, Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return join(table, function, joiner, joined, Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return join(table, withKey, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(table, function, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return join(table, withKey, joiner, joined, materialized);
    }

    <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /** Keeps this table's rows without a partner, and joins them with null. */
    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(table, joiner, Named.GENERATED, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return leftJoin(table, joiner, named, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(table, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return leftJoin(table, withKey, joiner, TableJoined.with(null, null), Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return leftJoin(table, function, joiner, TableJoined.with(null, null), Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return leftJoin(table, withKey, joiner, joined, Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined) {
        return leftJoin(table, function, joiner, joined, Materialized.absent());
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return leftJoin(table, withKey, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return leftJoin(table, function, joiner, TableJoined.with(null, null), materialized);
    }

    default <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            Function<? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(function, "foreignKeyExtractor cannot be null");
        BiFunction<K, V, KO> withKey = (key, value) -> function.apply(value);
        return leftJoin(table, withKey, joiner, joined, materialized);
    }

    <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> table,
            BiFunction<? super K, ? super V, ? extends KO> function,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> joined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    /** Keeps both tables' rows without a partner, and joins them with null. */
    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner) {
        return outerJoin(table, joiner, Named.GENERATED, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> table, ValueJoiner<? super V, ? super VO, ? extends VR> joiner, Named named) {
        return outerJoin(table, joiner, named, Materialized.absent());
    }

    default <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return outerJoin(table, joiner, Named.GENERATED, materialized);
    }

    <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> table,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);
}
