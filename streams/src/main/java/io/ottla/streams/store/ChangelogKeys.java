package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Windowed;

/**
 * The keys in the changelogs of window and session stores, as Kafka's library writes them.
 *
 * <pre>
 * window   | key | start: 8 | sequence number of a duplicate, or 0: 4 |
 * session  | key | end: 8   | start: 8 |
 * </pre>
 */
final class ChangelogKeys {
    static final int WINDOW_SUFFIX_BYTES = Long.BYTES + Integer.BYTES;
    static final int SESSION_SUFFIX_BYTES = 2 * Long.BYTES;

    private ChangelogKeys() {}

    static byte[] ofWindow(Bytes key, long start, int sequence) {
        return ByteBuffer.allocate(key.get().length + WINDOW_SUFFIX_BYTES)
                .put(key.get())
                .putLong(start)
                .putInt(sequence)
                .array();
    }

    static Slots.Slot window(byte[] encoded) {
        int length = encoded.length - WINDOW_SUFFIX_BYTES;
        ByteBuffer suffix = ByteBuffer.wrap(encoded).position(length);
        return new Slots.Slot(Bytes.wrap(Arrays.copyOf(encoded, length)), suffix.getLong(), suffix.getInt());
    }

    static byte[] ofSession(Windowed<Bytes> session) {
        byte[] key = session.key().get();
        return ByteBuffer.allocate(key.length + SESSION_SUFFIX_BYTES)
                .put(key)
                .putLong(session.window().end())
                .putLong(session.window().start())
                .array();
    }

    static Slots.Slot session(byte[] encoded) {
        int length = encoded.length - SESSION_SUFFIX_BYTES;
        ByteBuffer suffix = ByteBuffer.wrap(encoded).position(length);
        return new Slots.Slot(Bytes.wrap(Arrays.copyOf(encoded, length)), suffix.getLong(), suffix.getLong());
    }
}
