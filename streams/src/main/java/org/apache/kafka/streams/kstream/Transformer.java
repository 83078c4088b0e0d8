package org.apache.kafka.streams.kstream;

import org.apache.kafka.streams.processor.ProcessorContext;

/** Maps records with access to stores. No operator accepts it; use a processor. */
@Deprecated
public interface Transformer<K, V, R> {
    void init(ProcessorContext context);

    R transform(K key, V value);

    void close();
}
