package org.apache.kafka.streams.kstream;

import java.util.function.Supplier;
import org.apache.kafka.streams.processor.ConnectedStoreProvider;

/** Creates a {@link Transformer} for each task. */
@Deprecated
public interface TransformerSupplier<K, V, R> extends ConnectedStoreProvider, Supplier<Transformer<K, V, R>> {
    @Override
    Transformer<K, V, R> get();
}
