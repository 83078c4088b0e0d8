package io.ottla.limits.conventions;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The tagged field 10000, in which Ottla adds to Kafka's messages. Kafka skips it. {@code docs/formats.md} has its contents. */
public final class OwnField {
    private static final int TAG = 10_000;
    private static final int SECOND_TAG = 10_001;

    private OwnField() {}

    /** Gives a message or a part of it the field, and returns it. */
    public static <M extends Message> M put(M part, byte... bytes) {
        part.unknownTaggedFields().add(new RawTaggedField(TAG, bytes));
        return part;
    }

    /** Like {@link #put}, for a second field with the next tag. Call it after that. */
    public static void putSecond(Message part, byte... bytes) {
        part.unknownTaggedFields().add(new RawTaggedField(SECOND_TAG, bytes));
    }

    /** The field, if it has at least so many bytes. */
    public static Optional<ByteBuffer> of(Message part, int leastBytes) {
        return of(part, TAG, leastBytes);
    }

    /** The second field, if it has any byte. */
    public static Optional<ByteBuffer> secondOf(Message part) {
        return of(part, SECOND_TAG, 1);
    }

    private static Optional<ByteBuffer> of(Message part, int tag, int leastBytes) {
        return part.unknownTaggedFields().stream()
                .filter(field -> field.tag() == tag && field.size() >= leastBytes)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()));
    }
}
