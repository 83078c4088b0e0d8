package org.apache.kafka.streams.kstream;

import io.ottla.streams.topology.ResetPolicies;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.TimestampExtractor;

/** The options of a source. */
@SuppressWarnings("InlineMeSuggester") // The deprecated methods belong to the published API.
public class Consumed<K, V> implements NamedOperation<Consumed<K, V>> {
    protected Serde<K> keySerde;
    protected Serde<V> valueSerde;
    protected TimestampExtractor timestampExtractor;
    protected AutoOffsetReset resetPolicy;
    protected String processorName;

    private Consumed() {}

    protected Consumed(Consumed<K, V> other) {
        keySerde = other.keySerde;
        valueSerde = other.valueSerde;
        timestampExtractor = other.timestampExtractor;
        resetPolicy = other.resetPolicy;
        processorName = other.processorName;
    }

    public static <K, V> Consumed<K, V> as(String processorName) {
        Consumed<K, V> result = new Consumed<>();
        result.processorName = processorName;
        return result;
    }

    public static <K, V> Consumed<K, V> with(AutoOffsetReset resetPolicy) {
        Consumed<K, V> result = new Consumed<>();
        result.resetPolicy = resetPolicy;
        return result;
    }

    public static <K, V> Consumed<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        Consumed<K, V> result = new Consumed<>();
        result.keySerde = keySerde;
        result.valueSerde = valueSerde;
        return result;
    }

    public static <K, V> Consumed<K, V> with(TimestampExtractor timestampExtractor) {
        Consumed<K, V> result = new Consumed<>();
        result.timestampExtractor = timestampExtractor;
        return result;
    }

    public static <K, V> Consumed<K, V> with(
            Serde<K> keySerde,
            Serde<V> valueSerde,
            TimestampExtractor timestampExtractor,
            AutoOffsetReset resetPolicy) {
        Consumed<K, V> result = new Consumed<>();
        result.keySerde = keySerde;
        result.valueSerde = valueSerde;
        result.timestampExtractor = timestampExtractor;
        result.resetPolicy = resetPolicy;
        return result;
    }

    /** @deprecated Use {@link AutoOffsetReset}. */
    @Deprecated
    public static <K, V> Consumed<K, V> with(Topology.AutoOffsetReset policy) {
        return with(ResetPolicies.of(policy));
    }

    /** @deprecated Use {@link AutoOffsetReset}. */
    @Deprecated
    public static <K, V> Consumed<K, V> with(
            Serde<K> keySerde, Serde<V> valueSerde, TimestampExtractor extractor, Topology.AutoOffsetReset policy) {
        return with(keySerde, valueSerde, extractor, ResetPolicies.of(policy));
    }

    public Consumed<K, V> withKeySerde(Serde<K> keySerde) {
        Consumed<K, V> result = new Consumed<>(this);
        result.keySerde = keySerde;
        return result;
    }

    @Override
    public Consumed<K, V> withName(String processorName) {
        Consumed<K, V> result = new Consumed<>(this);
        result.processorName = processorName;
        return result;
    }

    public Consumed<K, V> withOffsetResetPolicy(AutoOffsetReset resetPolicy) {
        Consumed<K, V> result = new Consumed<>(this);
        result.resetPolicy = resetPolicy;
        return result;
    }

    /** @deprecated Use {@link AutoOffsetReset}. */
    @Deprecated
    public Consumed<K, V> withOffsetResetPolicy(Topology.AutoOffsetReset policy) {
        return withOffsetResetPolicy(ResetPolicies.of(policy));
    }

    public Consumed<K, V> withTimestampExtractor(TimestampExtractor timestampExtractor) {
        Consumed<K, V> result = new Consumed<>(this);
        result.timestampExtractor = timestampExtractor;
        return result;
    }

    public Consumed<K, V> withValueSerde(Serde<V> valueSerde) {
        Consumed<K, V> result = new Consumed<>(this);
        result.valueSerde = valueSerde;
        return result;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Consumed<?, ?> that
                && Objects.equals(keySerde, that.keySerde)
                && Objects.equals(valueSerde, that.valueSerde)
                && Objects.equals(timestampExtractor, that.timestampExtractor)
                && Objects.equals(resetPolicy, that.resetPolicy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keySerde, valueSerde, timestampExtractor, resetPolicy);
    }
}
