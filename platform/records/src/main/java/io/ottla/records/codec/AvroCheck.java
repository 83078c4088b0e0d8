package io.ottla.records.codec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/** Walks one value of Avro's binary encoding, and builds nothing. So a large value needs no {@link DecodeLimit}. */
final class AvroCheck {
    private static final int STEPS_OF_VALUE = 20;

    private final AvroInput in;
    private final Steps steps;

    private AvroCheck(byte[] bytes, boolean brief) {
        in = new AvroInput(bytes);
        steps = new Steps(bytes.length, brief, "the data claims too many values");
    }

    /** As {@link PlainCodec#misfit}. */
    static Optional<String> misfit(Schema schema, byte[] bytes, boolean brief) {
        AvroCheck check = new AvroCheck(bytes, brief);
        try {
            check.value(schema, 0);
            require(check.in.decoder.isEnd(), "bytes are left behind the last field");
            return Optional.empty();
        } catch (IOException unfit) {
            return Optional.of(String.valueOf(check.in.unfit(unfit).getMessage()));
        }
    }

    private void value(Schema type, int depth) throws IOException {
        AvroSize.requireShallow(depth);
        steps.take(STEPS_OF_VALUE);
        switch (type.getType()) {
            case RECORD -> fields(type, depth + 1);
            case UNION -> value(chosen(type.getTypes(), "a union has no such branch"), depth);
            case ARRAY -> items(type.getElementType(), false, depth + 1);
            case MAP -> items(type.getValueType(), true, depth + 1);
            case ENUM -> chosen(type.getEnumSymbols(), "an enum has no such symbol");
            case FIXED -> in.bytes(type.getFixedSize());
            case BYTES -> in.bytes();
            case STRING -> string();
            case INT -> in.decoder.readInt();
            case LONG -> in.decoder.readLong();
            case FLOAT -> in.decoder.readFloat();
            case DOUBLE -> in.decoder.readDouble();
            case BOOLEAN -> require((in.bytes(1)[0] & ~1) == 0, "a boolean is neither true nor false");
            case NULL -> {}
        }
    }

    private void fields(Schema type, int depth) throws IOException {
        for (Schema.Field field : type.getFields()) {
            in.enter(field);
            value(field.schema(), depth);
            in.leave();
        }
    }

    private void items(Schema type, boolean named, int depth) throws IOException {
        for (long count = in.decoder.readLong(); count != 0; count = in.decoder.readLong()) {
            require(count != Long.MIN_VALUE, "a block has an impossible count");
            // A negative count is followed by the block's size. A reader that lacks the field skips that many bytes.
            long size = count < 0 ? in.decoder.readLong() : 0;
            int before = in.bytesLeft();
            for (long left = Math.abs(count); left > 0; left--) {
                if (named) {
                    string();
                }
                value(type, depth);
            }
            require(count > 0 || size == before - in.bytesLeft(), "a block does not have the size that it states");
        }
    }

    private <T> T chosen(List<T> choices, String otherwise) throws IOException {
        int index = in.decoder.readInt();
        require(index >= 0 && index < choices.size(), otherwise);
        return choices.get(index);
    }

    private void string() throws IOException {
        byte[] text = in.bytes();
        require(isAscii(text) || Bytes.utf8(text).isPresent(), "a string is not UTF-8");
    }

    private static boolean isAscii(byte[] text) {
        int bits = 0;
        for (byte one : text) {
            bits |= one;
        }
        return bits >= 0;
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }
}
