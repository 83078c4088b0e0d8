package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.TimestampedWindowRangeWithHeadersQuery;
import org.apache.kafka.streams.query.WindowRangeQuery;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.jspecify.annotations.Nullable;

/** The session store that processors see. */
class TypedSessionStore<K, V> extends CachingStore<SessionStore<Bytes, byte[]>, K, V, Windowed<Bytes>, Windowed<K>>
        implements SessionStore<K, V> {
    static final Comparator<Windowed<Bytes>> FORWARD = Comparator.<Windowed<Bytes>, Bytes>comparing(Windowed::key)
            .thenComparingLong(session -> session.window().end())
            .thenComparingLong(session -> session.window().start());
    private static final Comparator<Windowed<Bytes>> BACKWARD = FORWARD.reversed();

    /** By key, the deletions that are not logged yet. */
    private final Map<Bytes, List<Deletion>> held = new LinkedHashMap<>();

    private record Deletion(
            Windowed<Bytes> session,
            long timestamp,
            @Nullable Headers headers) {}

    TypedSessionStore(SessionStore<Bytes, byte[]> inner, StoreOptions options) {
        super(inner, options);
    }

    @Override
    byte @Nullable [] getFrom(SessionStore<Bytes, byte[]> store, Windowed<Bytes> session) {
        return store.fetchSession(
                session.key(), session.window().start(), session.window().end());
    }

    @Override
    public boolean expired(Windowed<Bytes> address) {
        return layer.pastRetention(address.window().end());
    }

    @Override
    void putInto(SessionStore<Bytes, byte[]> store, Windowed<Bytes> session, byte @Nullable [] value) {
        // Kafka's cache passes a removal on as a put.
        if (value == null && !cached()) {
            store.remove(session);
        } else {
            store.put(session, value);
        }
    }

    @Override
    SessionStore<Bytes, byte[]> newIndex() {
        return new ByteSessionStore(name(), false, Long.MAX_VALUE);
    }

    @Override
    Bytes keyOf(Windowed<Bytes> address) {
        return address.key();
    }

    @Override
    byte[] changelogKey(Windowed<Bytes> session) {
        return ChangelogKeys.ofSession(session);
    }

    /**
     * A merge deletes sessions, and then writes the one that has their records. Without a transaction a crash in between would lose
     * those. So a deletion is logged after the next session that covers it, or at the commit.
     */
    @Override
    void logUpdate(Windowed<Bytes> session, byte @Nullable [] raw, Headers headers) {
        if (raw != null || task == null || !task.keepsUncommittedWrites()) {
            super.logUpdate(session, raw, headers);
            logCoveredBy(session);
            return;
        }
        held.computeIfAbsent(session.key(), key -> new ArrayList<>())
                .add(new Deletion(session, currentTimestamp(), format.hasHeaders ? headers : null));
    }

    private void logCoveredBy(Windowed<Bytes> written) {
        held.computeIfPresent(written.key(), (key, deletions) -> {
            deletions.removeIf(one -> one.session().equals(written));
            for (Iterator<Deletion> each = deletions.iterator(); each.hasNext(); ) {
                Deletion one = each.next();
                Window window = one.session().window();
                if (written.window().start() <= window.start()
                        && window.end() <= written.window().end()) {
                    logDeletion(one);
                    each.remove();
                }
            }
            return deletions.isEmpty() ? null : deletions;
        });
    }

    @Override
    public boolean dirty() {
        return super.dirty() || !held.isEmpty();
    }

    @Override
    public void flushCache() {
        super.flushCache();
        held.values().forEach(deletions -> deletions.forEach(this::logDeletion));
        held.clear();
    }

    private void logDeletion(Deletion one) {
        log(changelogKey(one.session()), null, one.timestamp(), one.headers());
    }

    @Override
    Windowed<K> typedAddress(Windowed<Bytes> session, Headers headers) {
        return new Windowed<>(keyFrom(session.key(), headers), session.window());
    }

    @Override
    public void put(Windowed<K> session, @Nullable V value) {
        Objects.requireNonNull(session, "sessionKey cannot be null");
        long began = meters.start();
        Headers headers = headersFor(value);
        Bytes raw = rawKey(session.key(), headers);
        Window window =
                new SessionWindow(session.window().start(), session.window().end());
        update(new Windowed<>(raw, window), value, headers);
        meters.stop(value == null ? "remove" : "put", began);
    }

    @Override
    public void remove(Windowed<K> session) {
        put(session, null);
    }

    @Override
    public @Nullable V fetchSession(K key, long start, long end) {
        return start < 0 || end < start
                ? null
                : lookUp("fetch", new Windowed<>(rawKey(key), new SessionWindow(start, end)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return typed("fetch", FORWARD, store -> store.fetch(rawKey(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K keyFrom, K keyTo) {
        return typed("fetch", FORWARD, store -> store.fetch(rawBound(keyFrom), rawBound(keyTo)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return typed("fetch", BACKWARD, store -> store.backwardFetch(rawKey(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K keyFrom, K keyTo) {
        return typed("fetch", BACKWARD, store -> store.backwardFetch(rawBound(keyFrom), rawBound(keyTo)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEnd, long latestStart) {
        return typed("fetch", FORWARD, store -> store.findSessions(rawKey(key), earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        return typed(
                "fetch",
                FORWARD,
                store -> store.findSessions(rawBound(keyFrom), rawBound(keyTo), earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEnd, long latestStart) {
        return typed("fetch", BACKWARD, store -> store.backwardFindSessions(rawKey(key), earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            K keyFrom, K keyTo, long earliestEnd, long latestStart) {
        return typed(
                "fetch",
                BACKWARD,
                store -> store.backwardFindSessions(rawBound(keyFrom), rawBound(keyTo), earliestEnd, latestStart));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(long earliestEnd, long latestEnd) {
        return typed("fetch", FORWARD, store -> store.findSessions(earliestEnd, latestEnd));
    }

    @Override
    public ReadOnlySessionStore<K, V> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlySessionStore.class, this, level);
    }

    @Override
    List<String> timedOperations() {
        return List.of("fetch", "remove");
    }

    @Override
    @Nullable
    QueryResult<?> answer(Query<?> query) {
        if (query instanceof WindowRangeQuery<?, ?> range && range.getKey().isPresent()) {
            Bytes key = rawKey(range.getKey().get());
            return QueryResult.forResult(
                    shownAs(ValueFormat.PLAIN, typed("fetch", FORWARD, store -> store.fetch(key))));
        }
        if (format.hasHeaders
                && query instanceof TimestampedWindowRangeWithHeadersQuery<?, ?> range
                && range.key().isPresent()) {
            Bytes key = rawKey(range.key().get());
            return QueryRecords.all(typed("fetch", FORWARD, store -> store.fetch(key)), format);
        }
        return null;
    }

    static final class WithHeaders<K, V> extends TypedSessionStore<K, AggregationWithHeaders<V>>
            implements SessionStoreWithHeaders<K, V> {
        WithHeaders(SessionStore<Bytes, byte[]> inner, StoreOptions options) {
            super(inner, options);
        }
    }
}
