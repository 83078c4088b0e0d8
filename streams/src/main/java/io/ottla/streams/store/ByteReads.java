package io.ottla.streams.store;

import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** The reads of {@link SortedBytes}, or of a snapshot of them. */
interface ByteReads {
    byte @Nullable [] get(byte[] key);

    /** From {@code from}, included, to the larger {@code until}, excluded; null is no limit. */
    KeyValueIterator<byte[], byte[]> scan(byte[] from, byte @Nullable [] until, boolean reverse);
}
