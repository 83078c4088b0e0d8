package org.apache.kafka.streams.state;

import io.ottla.streams.store.StoreTimes;
import java.time.Instant;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.kstream.Windowed;

/** Reads sessions by key and time. Bounds are included. */
public interface ReadOnlySessionStore<K, AGG> {
    KeyValueIterator<Windowed<K>, AGG> fetch(K key);

    KeyValueIterator<Windowed<K>, AGG> fetch(K keyFrom, K keyTo);

    default KeyValueIterator<Windowed<K>, AGG> backwardFetch(K key) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> backwardFetch(K keyFrom, K keyTo) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> findSessions(K key, long earliestEnd, long latestStart) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> findSessions(K key, Instant earliestEnd, Instant latestStart) {
        return findSessions(key, StoreTimes.millis(earliestEnd), StoreTimes.millis(latestStart));
    }

    default KeyValueIterator<Windowed<K>, AGG> findSessions(K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> findSessions(
            K keyFrom, K keyTo, Instant earliestEnd, Instant latestStart) {
        return findSessions(keyFrom, keyTo, StoreTimes.millis(earliestEnd), StoreTimes.millis(latestStart));
    }

    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(K key, long earliestEnd, long latestStart) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(K key, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(key, StoreTimes.millis(earliestEnd), StoreTimes.millis(latestStart));
    }

    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(
            K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default KeyValueIterator<Windowed<K>, AGG> backwardFindSessions(
            K keyFrom, K keyTo, Instant earliestEnd, Instant latestStart) {
        return backwardFindSessions(keyFrom, keyTo, StoreTimes.millis(earliestEnd), StoreTimes.millis(latestStart));
    }

    default AGG fetchSession(K key, long start, long end) {
        throw new UnsupportedOperationException("This store does not support the operation");
    }

    default AGG fetchSession(K key, Instant start, Instant end) {
        return fetchSession(key, StoreTimes.millis(start), StoreTimes.millis(end));
    }

    /** A view for queries. At {@code READ_COMMITTED} it lacks the writes that wait in a cache or a transaction. */
    default ReadOnlySessionStore<K, AGG> readOnly(IsolationLevel level) {
        return this;
    }
}
