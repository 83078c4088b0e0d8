package io.ottla.schemas.avro;

import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.Utf8Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * The one verdict on a value in Avro's binary encoding: for contracts, the REST proxy, the commands and the serializers. It builds
 * nothing, so a large value needs no memory. A schema that is just {@code bytes} has no length before them. Thread-safe.
 */
public final class AvroCheck {
    private static final int MAX_DEPTH = 500;
    private static final int STEPS_OF_VALUE = 20;

    private final Schema schema;
    private final boolean hasMeanings;

    /** The check of one schema. */
    public AvroCheck(Schema schema) {
        this.schema = schema;
        hasMeanings = AvroMeaningRules.applyTo(schema);
    }

    /**
     * Why the bytes are not wholly of the schema; empty if they are. The sentence names the field, and quotes no data.
     *
     * @param brief whether the check gets only a small part of its steps
     * @throws UnfitData if the check would take too much work
     */
    public Optional<String> misfit(byte[] bytes, boolean brief) {
        return new Walk(bytes, brief).misfit(schema).map(why -> "The bytes are not of the Avro schema: " + why);
    }

    /** Returns what a writer has encoded by the schema. Throws {@link UnfitData} if a value breaks its logical type. */
    public byte[] requireMeanings(byte[] bytes) {
        if (hasMeanings) {
            new Walk(bytes, false).misfit(schema).ifPresent(why -> {
                throw new UnfitData("The data does not fit the Avro schema: " + why);
            });
        }
        return bytes;
    }

    /** Throws {@link UnfitData} for a value that lies within so many others. */
    public static void requireShallow(int depth) {
        if (depth > MAX_DEPTH) {
            throw new UnfitData("The data nests more than " + MAX_DEPTH + " levels deep");
        }
    }

    static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }

    private static final class Walk {
        private final byte[] all;
        private final BinaryDecoder in;
        private final Steps steps;
        private final Deque<Schema.Field> open = new ArrayDeque<>();

        Walk(byte[] all, boolean brief) {
            this.all = all;
            in = DecoderFactory.get().binaryDecoder(all, null);
            steps = new Steps(all.length, brief, "the data claims too many values");
        }

        Optional<String> misfit(Schema schema) {
            try {
                if (schema.getType() == Schema.Type.BYTES) {
                    AvroMeaningRules.bytes(schema, all, steps);
                } else {
                    value(schema, 0);
                    require(in.isEnd(), "bytes are left behind the last field");
                }
                return Optional.empty();
            } catch (IOException unfit) {
                String path = open.stream().map(Schema.Field::name).reduce("", UnfitData::below);
                return Optional.of(
                        (unfit instanceof EOFException ? "they end before the last field" : unfit.getMessage())
                                + UnfitData.atField(path));
            }
        }

        private void value(Schema type, int depth) throws IOException {
            requireShallow(depth);
            steps.take(STEPS_OF_VALUE);
            switch (type.getType()) {
                case RECORD -> fields(type, depth + 1);
                case UNION -> value(chosen(type.getTypes(), "a union has no such branch"), depth);
                case ARRAY -> items(type.getElementType(), false, depth + 1);
                case MAP -> items(type.getValueType(), true, depth + 1);
                case ENUM -> chosen(type.getEnumSymbols(), "an enum has no such symbol");
                case FIXED -> AvroMeaningRules.bytes(type, bytes(type.getFixedSize()), steps);
                case BYTES -> AvroMeaningRules.bytes(type, bytes(in.readLong()), steps);
                case STRING -> AvroMeaningRules.bytes(type, string(), steps);
                case INT -> AvroMeaningRules.number(type, in.readInt());
                case LONG -> AvroMeaningRules.number(type, in.readLong());
                case FLOAT -> in.readFloat();
                case DOUBLE -> in.readDouble();
                case BOOLEAN -> require((bytes(1)[0] & ~1) == 0, "a boolean is neither true nor false");
                case NULL -> {}
            }
        }

        private void fields(Schema type, int depth) throws IOException {
            for (Schema.Field field : type.getFields()) {
                open.addLast(field);
                value(field.schema(), depth);
                open.removeLast();
            }
        }

        private void items(Schema type, boolean named, int depth) throws IOException {
            for (long count = in.readLong(); count != 0; count = in.readLong()) {
                require(count != Long.MIN_VALUE, "a block has an impossible count");
                // A negative count is followed by the block's size. A reader that lacks the field skips that many
                // bytes.
                long size = count < 0 ? in.readLong() : 0;
                int before = in.inputStream().available();
                for (long left = Math.abs(count); left > 0; left--) {
                    if (named) {
                        string();
                    }
                    value(type, depth);
                }
                require(
                        count > 0 || size == before - in.inputStream().available(),
                        "a block does not have the size that it states");
            }
        }

        private <T> T chosen(List<T> choices, String otherwise) throws IOException {
            int index = in.readInt();
            require(index >= 0 && index < choices.size(), otherwise);
            return choices.get(index);
        }

        private byte[] bytes(long count) throws IOException {
            if (count < 0 || count > all.length) {
                throw new EOFException();
            }
            byte[] bytes = new byte[(int) count];
            in.readFixed(bytes);
            return bytes;
        }

        private byte[] string() throws IOException {
            byte[] text = bytes(in.readLong());
            require(Utf8Bytes.areValid(text), "a string is not UTF-8");
            return text;
        }
    }
}
