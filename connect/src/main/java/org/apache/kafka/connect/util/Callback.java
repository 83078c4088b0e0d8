package org.apache.kafka.connect.util;

import org.jspecify.annotations.Nullable;

/** Receives a result or a failure. MirrorMaker's connectors implement the interface of this name in Kafka's runtime. */
public interface Callback<V> {
    /** One of the arguments is null. */
    void onCompletion(@Nullable Throwable error, @Nullable V result);
}
