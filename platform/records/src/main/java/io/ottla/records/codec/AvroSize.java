package io.ottla.records.codec;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/** Counts what Avro's library would allocate, because the library trusts lengths, defaults and schemas (safety rule X1). */
public final class AvroSize {
    /** JSON that is nested deeper is refused anyway. */
    private static final int MAX_DEPTH = 500;

    /** For each field in the grammars of a JSON encoder or decoder. */
    private static final int SYMBOL_BYTES = 32;

    /** Beyond any limit, and far from an overflow. */
    private static final long ENDLESS = 1L << 40;

    private AvroSize() {}

    /** Counts one value without the values in it. */
    static void takeOne(Schema type, DecodedSize size) {
        size.take(
                switch (type.getType()) {
                    case RECORD ->
                        DecodedSize.OBJECT
                                + (long) DecodedSize.MEMBER * type.getFields().size();
                    case MAP -> DecodedSize.OBJECT;
                    case ARRAY -> DecodedSize.ARRAY;
                    case STRING, BYTES, FIXED -> DecodedSize.STRING;
                    case UNION -> type.getTypes().size();
                    default -> DecodedSize.SCALAR;
                });
    }

    /**
     * Skips one value in the binary encoding, and counts it.
     *
     * @throws IOException if it claims more than the bytes hold
     */
    public static void takeValue(Schema type, Decoder in, DecodedSize size) throws IOException {
        takeValue(type, in, size, 0);
    }

    private static void takeValue(Schema type, Decoder in, DecodedSize size, int depth) throws IOException {
        requireShallow(depth);
        takeOne(type, size);
        switch (type.getType()) {
            case RECORD -> {
                for (Schema.Field field : type.getFields()) {
                    takeValue(field.schema(), in, size, depth + 1);
                }
            }
            case UNION -> takeValue(type.getTypes().get(in.readIndex()), in, size, depth);
            case ARRAY -> {
                for (long left = in.readArrayStart(); left > 0; left = left == 1 ? in.arrayNext() : left - 1) {
                    takeValue(type.getElementType(), in, size, depth + 1);
                }
            }
            case MAP -> {
                for (long left = in.readMapStart(); left > 0; left = left == 1 ? in.mapNext() : left - 1) {
                    size.take(DecodedSize.MEMBER + DecodedSize.STRING);
                    skip(in.readLong(), in);
                    takeValue(type.getValueType(), in, size, depth + 1);
                }
            }
            case STRING, BYTES -> skip(in.readLong(), in);
            case FIXED -> skip(type.getFixedSize(), in);
            case INT, LONG, ENUM -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case BOOLEAN -> in.readBoolean();
            case NULL -> in.readNull();
        }
    }

    private static void skip(long length, Decoder in) throws IOException {
        if (length < 0 || length > Integer.MAX_VALUE) {
            throw new IOException("a length is " + length);
        }
        in.skipFixed((int) length);
    }

    /** Counts a default. The default of a record takes in those of the fields that it leaves out. */
    static void takeDefault(Schema.Field field, DecodedSize size) {
        takeDefault(field.schema(), field.defaultVal(), size, 0);
    }

    private static void takeDefault(Schema type, @Nullable Object value, DecodedSize size, int depth) {
        requireShallow(depth);
        size.take(DecodedSize.SCALAR);
        switch (type.getType()) {
            case RECORD -> {
                if (value instanceof Map<?, ?> given) {
                    for (Schema.Field field : type.getFields()) {
                        Object inner = given.containsKey(field.name()) ? given.get(field.name()) : field.defaultVal();
                        takeDefault(field.schema(), inner, size, depth + 1);
                    }
                }
            }
            case UNION -> type.getTypes().forEach(branch -> takeDefault(branch, value, size, depth));
            case ARRAY -> {
                if (value instanceof List<?> items) {
                    items.forEach(item -> takeDefault(type.getElementType(), item, size, depth + 1));
                }
            }
            case MAP -> {
                if (value instanceof Map<?, ?> entries) {
                    entries.forEach((key, entry) -> {
                        size.takeText(String.valueOf(key).length());
                        takeDefault(type.getValueType(), entry, size, depth + 1);
                    });
                }
            }
            case FIXED -> size.take(value instanceof byte[] ? type.getFixedSize() : 0);
            default ->
                size.take(
                        value instanceof byte[] bytes
                                ? bytes.length
                                : value instanceof String text ? text.length() : 0);
        }
    }

    private static void requireShallow(int depth) {
        if (depth > MAX_DEPTH) {
            throw new UnfitData("The data nests more than " + MAX_DEPTH + " levels deep");
        }
    }

    /**
     * What the JSON encoding of a schema takes, whatever the data. Its grammar repeats a record's fields wherever that record is used,
     * and a fixed value is allocated before it is read.
     */
    public static long ofJsonGrammar(Schema schema) {
        IdentityHashMap<Schema, Long> records = new IdentityHashMap<>();
        Deque<Schema> places = new ArrayDeque<>(List.of(schema));
        long bytes = 0;
        while (!places.isEmpty() && bytes < ENDLESS) {
            bytes += inPlace(places.pop(), records, places, 0);
        }
        return bytes;
    }

    /** A union's branches, and the items of an array or a map, have places of their own in the grammar. */
    private static long inPlace(Schema type, IdentityHashMap<Schema, Long> records, Deque<Schema> places, int depth) {
        switch (type.getType()) {
            case UNION -> places.addAll(type.getTypes());
            case ARRAY -> places.add(type.getElementType());
            case MAP -> places.add(type.getValueType());
            case RECORD -> {
                if (records.putIfAbsent(type, ENDLESS) == null && depth < MAX_DEPTH) {
                    long bytes = SYMBOL_BYTES;
                    for (Schema.Field field : type.getFields()) {
                        bytes = Math.min(ENDLESS, bytes + inPlace(field.schema(), records, places, depth + 1));
                    }
                    records.put(type, bytes);
                }
                return records.getOrDefault(type, ENDLESS);
            }
            default -> {}
        }
        return SYMBOL_BYTES + (type.getType() == Schema.Type.FIXED ? (long) type.getFixedSize() : 0);
    }
}
