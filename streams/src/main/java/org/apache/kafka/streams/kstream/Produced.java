package org.apache.kafka.streams.kstream;

import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.processor.StreamPartitioner;

/** The options of a sink. */
public class Produced<K, V> implements NamedOperation<Produced<K, V>> {
    protected Serde<K> keySerde;
    protected Serde<V> valueSerde;
    protected StreamPartitioner<? super K, ? super V> partitioner;
    protected String processorName;

    private Produced() {}

    protected Produced(Produced<K, V> other) {
        keySerde = other.keySerde;
        valueSerde = other.valueSerde;
        partitioner = other.partitioner;
        processorName = other.processorName;
    }

    public static <K, V> Produced<K, V> as(String processorName) {
        Produced<K, V> result = new Produced<>();
        result.processorName = processorName;
        return result;
    }

    public static <K, V> Produced<K, V> keySerde(Serde<K> keySerde) {
        Produced<K, V> result = new Produced<>();
        result.keySerde = keySerde;
        return result;
    }

    public static <K, V> Produced<K, V> streamPartitioner(StreamPartitioner<? super K, ? super V> partitioner) {
        Produced<K, V> result = new Produced<>();
        result.partitioner = partitioner;
        return result;
    }

    public static <K, V> Produced<K, V> valueSerde(Serde<V> valueSerde) {
        Produced<K, V> result = new Produced<>();
        result.valueSerde = valueSerde;
        return result;
    }

    public static <K, V> Produced<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        Produced<K, V> result = new Produced<>();
        result.keySerde = keySerde;
        result.valueSerde = valueSerde;
        return result;
    }

    public static <K, V> Produced<K, V> with(
            Serde<K> keySerde, Serde<V> valueSerde, StreamPartitioner<? super K, ? super V> partitioner) {
        Produced<K, V> result = new Produced<>();
        result.keySerde = keySerde;
        result.valueSerde = valueSerde;
        result.partitioner = partitioner;
        return result;
    }

    public Produced<K, V> withKeySerde(Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    @Override
    public Produced<K, V> withName(String processorName) {
        this.processorName = processorName;
        return this;
    }

    public Produced<K, V> withStreamPartitioner(StreamPartitioner<? super K, ? super V> partitioner) {
        this.partitioner = partitioner;
        return this;
    }

    public Produced<K, V> withValueSerde(Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Produced<?, ?> that
                && Objects.equals(keySerde, that.keySerde)
                && Objects.equals(valueSerde, that.valueSerde)
                && Objects.equals(partitioner, that.partitioner);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keySerde, valueSerde, partitioner);
    }
}
