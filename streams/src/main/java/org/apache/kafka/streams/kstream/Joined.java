package org.apache.kafka.streams.kstream;

import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;

/** The options of a stream-table join. */
public class Joined<K, VLeft, VRight> implements NamedOperation<Joined<K, VLeft, VRight>> {
    protected Serde<K> keySerde;
    protected Serde<VLeft> leftValueSerde;
    protected Serde<VRight> rightValueSerde;
    protected String name;
    protected Duration gracePeriod;

    private Joined() {}

    protected Joined(Joined<K, VLeft, VRight> other) {
        keySerde = other.keySerde;
        leftValueSerde = other.leftValueSerde;
        rightValueSerde = other.rightValueSerde;
        name = other.name;
        gracePeriod = other.gracePeriod;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> as(String name) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.name = name;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> keySerde(Serde<K> keySerde) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.keySerde = keySerde;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> otherValueSerde(Serde<VRight> rightValueSerde) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.rightValueSerde = rightValueSerde;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> valueSerde(Serde<VLeft> leftValueSerde) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.leftValueSerde = leftValueSerde;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde, Serde<VLeft> leftValueSerde, Serde<VRight> rightValueSerde) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.keySerde = keySerde;
        result.leftValueSerde = leftValueSerde;
        result.rightValueSerde = rightValueSerde;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde, Serde<VLeft> leftValueSerde, Serde<VRight> rightValueSerde, String name) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.keySerde = keySerde;
        result.leftValueSerde = leftValueSerde;
        result.rightValueSerde = rightValueSerde;
        result.name = name;
        return result;
    }

    public static <K, VLeft, VRight> Joined<K, VLeft, VRight> with(
            Serde<K> keySerde,
            Serde<VLeft> leftValueSerde,
            Serde<VRight> rightValueSerde,
            String name,
            Duration gracePeriod) {
        Joined<K, VLeft, VRight> result = new Joined<>();
        result.keySerde = keySerde;
        result.leftValueSerde = leftValueSerde;
        result.rightValueSerde = rightValueSerde;
        result.name = name;
        result.gracePeriod = gracePeriod;
        return result;
    }

    /** Delays stream records by this much stream time. The table must be versioned. */
    public Joined<K, VLeft, VRight> withGracePeriod(Duration gracePeriod) {
        Joined<K, VLeft, VRight> result = new Joined<>(this);
        result.gracePeriod = gracePeriod;
        return result;
    }

    public Joined<K, VLeft, VRight> withKeySerde(Serde<K> keySerde) {
        Joined<K, VLeft, VRight> result = new Joined<>(this);
        result.keySerde = keySerde;
        return result;
    }

    @Override
    public Joined<K, VLeft, VRight> withName(String name) {
        Joined<K, VLeft, VRight> result = new Joined<>(this);
        result.name = name;
        return result;
    }

    public Joined<K, VLeft, VRight> withOtherValueSerde(Serde<VRight> rightValueSerde) {
        Joined<K, VLeft, VRight> result = new Joined<>(this);
        result.rightValueSerde = rightValueSerde;
        return result;
    }

    public Joined<K, VLeft, VRight> withValueSerde(Serde<VLeft> leftValueSerde) {
        Joined<K, VLeft, VRight> result = new Joined<>(this);
        result.leftValueSerde = leftValueSerde;
        return result;
    }

    /** @deprecated For the engine only. */
    @Deprecated
    public Duration gracePeriod() {
        return gracePeriod;
    }

    /** @deprecated For the engine only. */
    @Deprecated
    public Serde<K> keySerde() {
        return keySerde;
    }

    /** @deprecated For the engine only. */
    @Deprecated
    public Serde<VLeft> valueSerde() {
        return leftValueSerde;
    }

    /** @deprecated For the engine only. */
    @Deprecated
    public Serde<VRight> otherValueSerde() {
        return rightValueSerde;
    }
}
