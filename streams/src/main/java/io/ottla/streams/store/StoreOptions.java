package io.ottla.streams.store;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** How a typed store wraps its byte store. A null serde stands for the application's default. */
record StoreOptions(
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        boolean caching,
        boolean logging,
        Stamp stamp,
        String metricsScope) {
    /** What a changelog record carries besides key and value. */
    enum Stamp {
        /** The timestamp and headers of the value; a value without a timestamp gets that of the current record. */
        OF_VALUE,
        /** Also the headers of the current record, if the value has none. */
        RECORD_HEADERS,
        /** The time of sending. */
        SEND_TIME
    }
}
