package io.ottla.records.codec;

import io.ottla.schemas.UnfitData;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Avro's binary encoding while it is read. No length in the bytes is trusted, and a mistake names its field. */
final class AvroInput {
    final BinaryDecoder decoder;
    private final int length;
    private final Deque<Schema.Field> open = new ArrayDeque<>();

    AvroInput(byte[] bytes) {
        length = bytes.length;
        decoder = DecoderFactory.get().binaryDecoder(bytes, null);
    }

    void enter(Schema.Field field) {
        open.addLast(field);
    }

    void leave() {
        open.removeLast();
    }

    /** A negative count is followed by the block's size. */
    long blockCount() throws IOException {
        long count = decoder.readLong();
        if (count < 0) {
            decoder.readLong();
        }
        return Math.abs(count);
    }

    /** The items that are left in a block after one more, or else those of the next block. */
    long itemsAfter(long left) throws IOException {
        return left == 1 ? blockCount() : left - 1;
    }

    <T> T chosen(List<T> choices) throws IOException {
        int index = decoder.readInt();
        if (index < 0 || index >= choices.size()) {
            throw unfit("they choose number " + index + " of " + choices.size() + " alternatives");
        }
        return choices.get(index);
    }

    /** Bytes behind their length. */
    byte[] bytes() throws IOException {
        return bytes(decoder.readLong());
    }

    byte[] bytes(long count) throws IOException {
        if (count < 0 || count > length) {
            throw new EOFException();
        }
        byte[] bytes = new byte[(int) count];
        decoder.readFixed(bytes);
        return bytes;
    }

    UnfitData unfit(Exception failure) {
        return unfit(
                failure instanceof EOFException
                        ? "they end before the last field"
                        : String.valueOf(failure.getMessage()));
    }

    UnfitData unfit(String why) {
        String path = open.stream().map(Schema.Field::name).reduce("", UnfitData::below);
        return new UnfitData("The bytes are not of the Avro schema: " + why + UnfitData.atField(path));
    }
}
