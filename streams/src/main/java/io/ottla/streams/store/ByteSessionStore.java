package io.ottla.streams.store;

import io.ottla.streams.store.Slots.Slot;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.state.HeadersBytesStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.SessionStore;
import org.jspecify.annotations.Nullable;

/** The built-in session store of bytes. Sessions expire by their end. */
class ByteSessionStore extends ExpiringStore implements SessionStore<Bytes, byte[]> {

    ByteSessionStore(String name, boolean persistent, long retentionMs) {
        super(name, persistent, retentionMs, true);
    }

    @Override
    public ReadOnlySessionStore<Bytes, byte[]> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlySessionStore.class, this, level);
    }

    @Override
    StoreLayout.Kind kind() {
        return StoreLayout.Kind.SESSION;
    }

    @Override
    ValueFormat unrecordedFormat(ValueFormat wanted) {
        return ValueFormat.PLAIN;
    }

    @Override
    void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
        Slot slot = ChangelogKeys.session(key);
        write(slot.key(), slot.time(), slot.second(), value);
    }

    @Override
    public void put(Windowed<Bytes> session, byte @Nullable [] value) {
        write(session.key(), session.window().end(), session.window().start(), value);
    }

    @Override
    public void remove(Windowed<Bytes> session) {
        put(session, null);
    }

    @Override
    public byte @Nullable [] fetchSession(Bytes key, long start, long end) {
        return read(key, end, start);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes key) {
        return find(key, key, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo) {
        return find(keyFrom, keyTo, 0, Long.MAX_VALUE, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes key) {
        return find(key, key, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo) {
        return find(keyFrom, keyTo, 0, Long.MAX_VALUE, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(Bytes key, long earliestEnd, long latestStart) {
        return find(key, key, earliestEnd, latestStart, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            Bytes keyFrom, Bytes keyTo, long earliestEnd, long latestStart) {
        return find(keyFrom, keyTo, earliestEnd, latestStart, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes key, long earliestEnd, long latestStart) {
        return find(key, key, earliestEnd, latestStart, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFindSessions(
            Bytes keyFrom, Bytes keyTo, long earliestEnd, long latestStart) {
        return find(keyFrom, keyTo, earliestEnd, latestStart, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(long earliestEnd, long latestEnd) {
        return sessions(slotsByTime(null, null, earliestEnd, latestEnd, false), Long.MAX_VALUE);
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> find(
            Bytes keyFrom, Bytes keyTo, long earliestEnd, long latestStart, boolean reverse) {
        return sessions(
                slots(keyFrom, keyTo, Math.max(earliestEnd, oldestLiveTime()), Long.MAX_VALUE, reverse), latestStart);
    }

    private static KeyValueIterator<Windowed<Bytes>, byte[]> sessions(
            KeyValueIterator<Slot, byte[]> slots, long latestStart) {
        return Cursor.map(
                slots,
                (slot, value) -> slot.second() > latestStart
                        ? null
                        : KeyValue.pair(
                                new Windowed<>(slot.key(), new SessionWindow(slot.second(), slot.time())), value));
    }

    static final class WithHeaders extends ByteSessionStore implements HeadersBytesStore {
        WithHeaders(String name, long retentionMs) {
            super(name, true, retentionMs);
        }
    }
}
