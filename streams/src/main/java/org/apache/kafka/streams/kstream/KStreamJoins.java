package org.apache.kafka.streams.kstream;

import java.util.Objects;

/** The joins of a stream. Applications use them through {@link KStream}. */
@SuppressWarnings("overloads") // The published API has these overloads.
public interface KStreamJoins<K, V> {
    /** Looks each record up under a derived key, without repartitioning. */
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, GlobalValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(table, mapper, withKey, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, GlobalValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(table, mapper, withKey, named);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return join(table, mapper, joiner, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithStreamAndMappedKey<K, GlobalKey, V, GlobalValue, VOut> withKeys =
                (key, mapped, left, right) -> joiner.apply(key, left, right);
        return join(table, mapper, withKeys, named);
    }

    /** The joiner also sees the key that the mapper has chosen. */
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<
                            ? super K, ? super GlobalKey, ? super V, ? super GlobalValue, ? extends VOut>
                    joiner) {
        return join(table, mapper, joiner, Named.GENERATED);
    }

    <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<
                            ? super K, ? super GlobalKey, ? super V, ? super GlobalValue, ? extends VOut>
                    joiner,
            Named named);

    /** Looks each record up in the table, at its timestamp if the table is versioned. */
    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table, ValueJoiner<? super V, ? super TableValue, ? extends VOut> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, TableValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(table, withKey, Joined.with(null, null, null));
    }

    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoinerWithKey<? super K, ? super V, ? super TableValue, ? extends VOut> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    default <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoiner<? super V, ? super TableValue, ? extends VOut> joiner,
            Joined<K, V, TableValue> joined) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, TableValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(table, withKey, joined);
    }

    <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoinerWithKey<? super K, ? super V, ? super TableValue, ? extends VOut> joiner,
            Joined<K, V, TableValue> joined);

    /** Pairs records of equal key within the window. Both inputs need the same partition count. */
    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(stream, withKey, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return join(stream, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return join(stream, withKey, windows, joined);
    }

    <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined);

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, GlobalValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(table, mapper, withKey, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoiner<? super V, ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, GlobalValue, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(table, mapper, withKey, named);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner) {
        return leftJoin(table, mapper, joiner, Named.GENERATED);
    }

    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithKey<? super K, ? super V, ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithStreamAndMappedKey<K, GlobalKey, V, GlobalValue, VOut> withKeys =
                (key, mapped, left, right) -> joiner.apply(key, left, right);
        return leftJoin(table, mapper, withKeys, named);
    }

    /** The joiner also sees the key that the mapper has chosen. */
    default <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<
                            ? super K, ? super GlobalKey, ? super V, ? super GlobalValue, ? extends VOut>
                    joiner) {
        return leftJoin(table, mapper, joiner, Named.GENERATED);
    }

    <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> table,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<
                            ? super K, ? super GlobalKey, ? super V, ? super GlobalValue, ? extends VOut>
                    joiner,
            Named named);

    /** Also joins this stream's unmatched records with null, after their window has closed. */
    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(stream, withKey, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return leftJoin(stream, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(stream, withKey, windows, joined);
    }

    <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined);

    /** Passes null to the joiner if the table has no row for the record. */
    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table, ValueJoiner<? super V, ? super VTable, ? extends VOut> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VTable, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(table, withKey, Joined.with(null, null, null));
    }

    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table, ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    default <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoiner<? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VTable, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return leftJoin(table, withKey, joined);
    }

    <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined);

    /** Also joins unmatched records of both streams with null, after their window has closed. */
    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return outerJoin(stream, withKey, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows) {
        return outerJoin(stream, joiner, windows, StreamJoined.with(null, null, null));
    }

    default <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> stream,
            ValueJoiner<? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        ValueJoinerWithKey<K, V, VRight, VOut> withKey = (key, left, right) -> joiner.apply(left, right);
        return outerJoin(stream, withKey, windows, joined);
    }

    <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> stream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows,
            StreamJoined<K, V, VRight> joined);
}
