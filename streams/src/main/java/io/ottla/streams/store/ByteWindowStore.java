package io.ottla.streams.store;

import io.ottla.streams.store.Slots.Slot;
import java.util.OptionalInt;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.TimeWindow;
import org.apache.kafka.streams.state.HeadersBytesStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.TimestampedBytesStore;
import org.apache.kafka.streams.state.WindowStore;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.jspecify.annotations.Nullable;

/** The built-in window store of bytes. */
class ByteWindowStore extends ExpiringStore implements WindowStore<Bytes, byte[]> {

    private static final long SEQUENCE = -2;
    private final StoreSuppliers.WindowShape shape;
    private final @Nullable ValueFormat unrecorded;
    private int sequence;

    /** The second argument matters only to a store with headers; see {@link StoreLayout#unrecorded}. */
    ByteWindowStore(StoreSuppliers.WindowShape shape, @Nullable ValueFormat unrecorded) {
        super(shape.name(), shape.persistent(), shape.retentionMs(), false);
        this.shape = shape;
        this.unrecorded = unrecorded;
    }

    @Override
    public ReadOnlyWindowStore<Bytes, byte[]> readOnly(IsolationLevel level) {
        return CommittedReads.view(ReadOnlyWindowStore.class, this, level);
    }

    @Override
    StoreLayout.Kind kind() {
        return StoreLayout.Kind.WINDOW;
    }

    @Override
    @Nullable
    ValueFormat unrecordedFormat(ValueFormat wanted) {
        return wanted.hasHeaders ? unrecorded : wanted;
    }

    static Windowed<Bytes> windowed(Bytes key, long start, long size) {
        long end = start + Math.max(size, 1);
        return new Windowed<>(key, new TimeWindow(start, end < start ? Long.MAX_VALUE : end));
    }

    /** The number of the last duplicate. It survives restarts, so a new duplicate never replaces an old one. */
    @Override
    public OptionalInt lastDuplicate() {
        return OptionalInt.of(sequence);
    }

    @Override
    void load() {
        super.load();
        sequence = (int) counter(SEQUENCE, 0);
    }

    @Override
    void save() {

        saveCounter(SEQUENCE, sequence);
    }

    @Override
    void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers) {
        Slot slot = ChangelogKeys.window(key);
        sequence = Math.max(sequence, (int) slot.second());
        write(slot.key(), slot.time(), slot.second(), value);
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value, long start) {
        if (!shape.retainDuplicates()) {
            write(key, start, 0, value);
            return;
        }
        sequence = (sequence + 1) & Integer.MAX_VALUE;
        // A null value stores nothing, but in memory it still advances stream time.
        if (value != null || !persistent()) {
            write(key, start, sequence, value);
        }
    }

    @Override
    public byte @Nullable [] fetch(Bytes key, long start) {
        return read(key, start, shape.retainDuplicates() ? sequence : 0);
    }

    @Override
    public WindowStoreIterator<byte[]> fetch(Bytes key, long from, long to) {
        return ofKey(key, from, to, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetch(Bytes keyFrom, Bytes keyTo, long from, long to) {
        return windows(keyFrom, keyTo, from, to, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> fetchAll(long from, long to) {
        return windows(null, null, from, to, false);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> all() {
        return windows(null, null, 0, Long.MAX_VALUE, false);
    }

    @Override
    public WindowStoreIterator<byte[]> backwardFetch(Bytes key, long from, long to) {
        return ofKey(key, from, to, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetch(Bytes keyFrom, Bytes keyTo, long from, long to) {
        return windows(keyFrom, keyTo, from, to, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardFetchAll(long from, long to) {
        return windows(null, null, from, to, true);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> backwardAll() {
        return windows(null, null, 0, Long.MAX_VALUE, true);
    }

    @Override
    long windowMs() {
        return shape.sizeMs();
    }

    /** Stores for final results keep a window 1 ms longer, as in Kafka. */
    @Override
    long extraRetentionMs() {
        return shape.timeOrdered() ? 1 : 0;
    }

    private WindowStoreIterator<byte[]> ofKey(Bytes key, long from, long to, boolean reverse) {
        return Cursor.byTime(Cursor.map(
                slots(key, key, Math.max(from, oldestLiveTime()), to, reverse),
                (slot, value) -> KeyValue.pair(slot.time(), value)));
    }

    private KeyValueIterator<Windowed<Bytes>, byte[]> windows(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        long live = Math.max(from, oldestLiveTime());
        return Cursor.map(
                shape.timeOrdered() || isSearchedForResults()
                        ? slotsByTime(keyFrom, keyTo, live, to, reverse)
                        : slots(keyFrom, keyTo, live, to, reverse),
                (slot, value) -> KeyValue.pair(windowed(slot.key(), slot.time(), shape.sizeMs()), value));
    }

    static final class Timestamped extends ByteWindowStore implements TimestampedBytesStore {
        Timestamped(StoreSuppliers.WindowShape shape) {
            super(shape, null);
        }
    }

    static final class WithHeaders extends ByteWindowStore implements TimestampedBytesStore, HeadersBytesStore {
        WithHeaders(StoreSuppliers.WindowShape shape, @Nullable ValueFormat unrecorded) {
            super(shape, unrecorded);
        }
    }
}
