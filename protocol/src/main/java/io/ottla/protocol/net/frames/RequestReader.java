package io.ottla.protocol.net.frames;

import io.ottla.limits.heap.HeapShare;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Reads a request's fields, and estimates the heap that it and its response will take. A request can name millions of empty
 * elements in a few bytes each, and every one becomes objects of a hundred times that size. So each array is charged before it is built.
 */
public final class RequestReader extends ByteBufferAccessor {
    /** How many fields a request may have. */
    static final int MAX_FIELDS = 2_000_000;

    /** An element of an array, its counterpart in the response, and the handler's entries for it. */
    public static final int ELEMENT_BYTES = 256;

    /** Like {@link #ELEMENT_BYTES}, but for an element that is a plain number. At the default heap, {@link #MAX_FIELDS} of them fit. */
    static final int SMALL_ELEMENT_BYTES = 100;

    /** Among small elements, one with a name or an id is a group or a topic, and takes this much more. */
    private static final int NAMED_ELEMENT_BYTES = 1_024;

    /** Smaller amounts are charged together, so that an ordinary request touches the shared counter once. */
    private static final int CHARGE_STEP_BYTES = 64 << 10;

    private static final long MAX_HEAP_BYTES = HeapShare.REQUESTS.bytes();

    private final int elementBytes;
    private final LongConsumer charge;
    private int fields;
    private int lastLength;
    private long estimated;
    private long charged;

    /** {@code charge} is told of the heap before it is taken, and may throw an {@link InvalidRequestException}. */
    RequestReader(ByteBuffer buffer, int elementBytes, LongConsumer charge) {
        super(buffer);
        this.elementBytes = elementBytes;
        this.charge = charge;
    }

    /** Charges the rest of the estimate, and so many bytes for the request itself. */
    void finish(int ownBytes) {
        charge.accept(estimated - charged + ownBytes);
    }

    /** Kafka's generated classes call this between reading an array's length and building the array, and nowhere else. */
    @Override
    public int remaining() {
        int remaining = super.remaining();
        if (lastLength > 0 && lastLength <= remaining) {
            estimate((long) lastLength * elementBytes);
        }
        lastLength = 0;
        return remaining;
    }

    /** A response may repeat a string, and keeps its encoded form as well. {@link #readArray} charges the third copy. */
    @Override
    public String readString(int length) {
        countName();
        if (length > 0 && length <= super.remaining()) {
            estimate(2L * length);
        }
        return super.readString(length);
    }

    @Override
    public Uuid readUuid() {
        countName();
        return super.readUuid();
    }

    private void countName() {
        if (elementBytes == SMALL_ELEMENT_BYTES) {
            estimate(NAMED_ELEMENT_BYTES);
        }
    }

    @Override
    public byte[] readArray(int length) {
        if (length > 0 && length <= super.remaining()) {
            estimate(length);
        }
        return super.readArray(length);
    }

    @Override
    public List<RawTaggedField> readUnknownTaggedField(List<RawTaggedField> unknowns, int tag, int size) {
        estimate(ELEMENT_BYTES);
        return super.readUnknownTaggedField(unknowns, tag, size);
    }

    private void estimate(long bytes) {
        estimated += bytes;
        if (estimated > MAX_HEAP_BYTES) {
            throw new InvalidRequestException("it would take more than " + MAX_HEAP_BYTES + " bytes of heap; split it");
        }
        if (estimated - charged >= CHARGE_STEP_BYTES) {
            charge.accept(estimated - charged);
            charged = estimated;
        }
    }

    @Override
    public byte readByte() {
        countField();
        return super.readByte();
    }

    @Override
    public short readShort() {
        countField();
        return super.readShort();
    }

    @Override
    public int readInt() {
        countField();
        lastLength = super.readInt();
        return lastLength;
    }

    @Override
    public long readLong() {
        countField();
        return super.readLong();
    }

    @Override
    public int readUnsignedVarint() {
        countField();
        int value = super.readUnsignedVarint();
        // Compact arrays give their length plus one.
        lastLength = value - 1;
        return value;
    }

    private void countField() {
        if (++fields > MAX_FIELDS) {
            throw new InvalidRequestException("more than " + MAX_FIELDS + " fields in one request");
        }
    }
}
