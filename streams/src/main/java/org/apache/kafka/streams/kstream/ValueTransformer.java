package org.apache.kafka.streams.kstream;

import org.apache.kafka.streams.processor.ProcessorContext;

/** Maps values with access to stores. No operator accepts it; use a processor. */
@Deprecated
public interface ValueTransformer<V, VR> {
    void init(ProcessorContext context);

    VR transform(V value);

    void close();
}
