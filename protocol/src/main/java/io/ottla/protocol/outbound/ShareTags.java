package io.ottla.protocol.outbound;

import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.StateCodec;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.StoredState;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * What Ottla adds to the messages of share groups, in the tagged field 10000. Kafka and older nodes skip it. {@code docs/formats.md} has
 * its contents in each message.
 */
public final class ShareTags {
    /** A ShareAcknowledge with this byte has calls on leases. */
    public static final byte LEASES = 1;

    /** One with this byte asks for figures, and its next byte tells whether the partition was added. */
    public static final byte FIGURES = 2;

    private static final int TAG = 10_000;
    private static final int FIGURES_BYTES = 9 * Long.BYTES;

    private ShareTags() {}

    /** Gives a message or a part of it the field, and returns it. */
    public static <M extends Message> M put(M part, byte... bytes) {
        part.unknownTaggedFields().add(new RawTaggedField(TAG, bytes));
        return part;
    }

    /** The field, if it has at least so many bytes. */
    public static Optional<ByteBuffer> of(Message part, int leastBytes) {
        return part.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG && field.size() >= leastBytes)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()));
    }

    /** Adds a whole state. */
    public static <M extends Message> M put(M part, StoredState state) {
        return put(part, StateCodec.encode(state));
    }

    /** The whole state in the field. */
    @SuppressWarnings("ByteBufferBackingArray") // It wraps the whole array.
    public static Optional<StoredState> state(Message part) {
        return of(part, 1).map(bytes -> StateCodec.decode(bytes.array()));
    }

    /** Adds a share partition's figures. */
    public static <M extends Message> M put(M part, QueueFigures figures) {
        return put(
                part,
                ByteBuffer.allocate(FIGURES_BYTES)
                        .putLong(figures.waiting())
                        .putLong(figures.held())
                        .putLong(figures.delayed())
                        .putLong(figures.awaitingDeadLetter())
                        .putLong(figures.oldestOffset())
                        .putLong(figures.oldestAgeMs())
                        .putLong(figures.drops().rejected())
                        .putLong(figures.drops().exhausted())
                        .putLong(figures.drops().removed())
                        .array());
    }

    static Optional<QueueFigures> figures(Message part) {
        return of(part, FIGURES_BYTES)
                .map(in -> new QueueFigures(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        new Drops(in.getLong(), in.getLong(), in.getLong())));
    }
}
