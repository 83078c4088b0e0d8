package io.ottla.clients;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The tagged field 10000, in which Ottla adds to Kafka's messages. Other brokers skip it. {@code docs/formats.md} has its contents. */
public final class OwnField {
    private static final int TAG = 10_000;

    private OwnField() {}

    /** Gives a request or a part of it the field, and returns it. */
    public static <M extends Message> M put(M part, byte... bytes) {
        part.unknownTaggedFields().add(new RawTaggedField(TAG, bytes));
        return part;
    }

    /** The field of a response's part; empty if the broker does not know it. */
    public static Optional<ByteBuffer> of(Message part) {
        return part.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()));
    }
}
