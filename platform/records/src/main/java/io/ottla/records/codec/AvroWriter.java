package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Writes plain JSON in Avro's binary encoding. A mistake names its field. */
final class AvroWriter {
    private static final int MAX_LISTED = 12;

    /** Nested unions of records could multiply the attempts. */
    private static final int MAX_FAILED_ATTEMPTS = 100_000;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    /** What the schema adds to the data: defaults, and the padding of fixed values. */
    private final DecodedSize added = DecodeLimit.OF_NODE.sizeFor(0);

    /** By path, the name of the type that the value had in the schema that it came from. */
    private final Map<String, String> formerTypes;

    /** Gets the path and the type's name of each value. */
    private final BiConsumer<String, String> written;

    private int failedAttempts;

    private AvroWriter(Map<String, String> formerTypes, BiConsumer<String, String> written) {
        this.formerTypes = formerTypes;
        this.written = written;
    }

    static byte[] write(Schema schema, JsonNode value) {
        return new AvroWriter(Map.of(), (path, type) -> {}).bytes(schema, value, "");
    }

    /** Writes a value that was shown with another schema. A union takes it in the branch that it had there, if it has that. */
    static byte[] rewrite(Schema schema, JsonNode value, Schema former) {
        Map<String, String> types = new HashMap<>();
        try {
            new AvroWriter(Map.of(), types::put).bytes(former, value, "");
        } catch (UnfitData edited) {
            // The types up to the edit still count.
        }
        return new AvroWriter(types, (path, type) -> {}).bytes(schema, value, "");
    }

    private byte[] bytes(Schema type, JsonNode value, String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            value(type, value, path, EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void value(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        written.accept(path, type.getFullName());
        switch (type.getType()) {
            case RECORD -> fields(type, DebeziumTypes.fields(type, value, path), path, out);
            case UNION -> union(type, value, path, out);
            case ARRAY -> items(type.getElementType(), value, path, out);
            case MAP -> entries(type.getValueType(), value, path, out);
            case ENUM -> {
                require(
                        value.isTextual() && type.hasEnumSymbol(value.asText()),
                        path,
                        "one of " + listed(type.getEnumSymbols()),
                        value);
                out.writeEnum(type.getEnumOrdinal(value.asText()));
            }
            case FIXED -> {
                added.take(type.getFixedSize());
                out.writeFixed(AvroMeanings.toBytes(type, value, path));
            }
            case BYTES -> out.writeBytes(AvroMeanings.toBytes(type, value, path));
            case STRING -> {
                require(value.isTextual(), path, "a string", value);
                require(!AvroMeanings.isUuid(type) || AvroMeanings.uuid(value).isPresent(), path, "a UUID", value);
                out.writeString(value.asText());
            }
            case INT, LONG -> out.writeLong(whole(type, value, path));
            case FLOAT -> out.writeFloat(Float.parseFloat(fraction(value, Float.isFinite(value.floatValue()), path)));
            case DOUBLE ->
                out.writeDouble(Double.parseDouble(fraction(value, Double.isFinite(value.doubleValue()), path)));
            case BOOLEAN -> {
                require(value.isBoolean(), path, "true or false", value);
                out.writeBoolean(value.asBoolean());
            }
            case NULL -> require(value.isNull(), path, "null", value);
        }
    }

    private void fields(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isObject(), path, "an object", value);
        for (Map.Entry<String, JsonNode> given : value.properties()) {
            if (type.getField(given.getKey()) == null) {
                throw UnfitData.at(
                        UnfitData.below(path, given.getKey()),
                        "is not in the schema, which has "
                                + listed(type.getFields().stream()
                                        .map(Schema.Field::name)
                                        .toList()));
            }
        }
        for (Schema.Field field : type.getFields()) {
            String place = UnfitData.below(path, field.name());
            if (value.has(field.name())) {
                value(field.schema(), value.get(field.name()), place, out);
            } else {
                writeDefault(field, place, out);
            }
        }
    }

    private void writeDefault(Schema.Field field, String path, BinaryEncoder out) throws IOException {
        if (!field.hasDefaultValue()) {
            throw UnfitData.at(path, "is missing, and has no default");
        }
        try {
            AvroSize.takeDefault(field, added);
            new GenericDatumWriter<>(field.schema()).write(GenericData.get().getDefaultValue(field), out);
        } catch (AvroRuntimeException | ClassCastException | NullPointerException invalid) {
            throw UnfitData.at(path, "is missing, and its default does not fit its type");
        }
    }

    private void union(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        List<Map.Entry<Schema, JsonNode>> attempts = new ArrayList<>();
        AvroUnions.named(type, value)
                .ifPresent(branch ->
                        attempts.add(Map.entry(branch, value.elements().next())));
        AvroUnions.called(type, formerTypes.get(path))
                .map(List::of)
                .orElseGet(() -> AvroUnions.candidates(type, value))
                .forEach(branch -> attempts.add(Map.entry(branch, value)));
        List<Schema> present = type.getTypes().stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
        if (attempts.isEmpty() && present.size() == 1) {
            // The only branch says best what is wrong.
            attempts.add(Map.entry(present.get(0), value));
        }
        UnfitData first = null;
        for (Map.Entry<Schema, JsonNode> attempt : attempts) {
            try {
                byte[] bytes = bytes(attempt.getKey(), attempt.getValue(), path);
                out.writeIndex(type.getIndexNamed(attempt.getKey().getFullName()));
                out.writeFixed(bytes);
                return;
            } catch (TooLargeData tooLarge) {
                throw tooLarge;
            } catch (UnfitData unfit) {
                first = first == null ? unfit : first;
                if (++failedAttempts > MAX_FAILED_ATTEMPTS) {
                    break;
                }
            }
        }
        throw first != null
                ? first
                : UnfitData.expected(
                        path,
                        "one of "
                                + listed(type.getTypes().stream()
                                        .map(Schema::getFullName)
                                        .toList()),
                        value);
    }

    private void items(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isArray(), path, "a list", value);
        out.setItemCount(value.size());
        for (int index = 0; index < value.size(); index++) {
            value(type, value.get(index), path + "[" + index + "]", out);
        }
        out.writeArrayEnd();
    }

    private void entries(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isObject(), path, "an object", value);
        out.setItemCount(value.size());
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            out.writeString(entry.getKey());
            value(type, entry.getValue(), UnfitData.below(path, entry.getKey()), out);
        }
        out.writeMapEnd();
    }

    private static long whole(Schema type, JsonNode value, String path) {
        boolean small = type.getType() == Schema.Type.INT;
        String expected = "a whole number of " + (small ? Integer.SIZE : Long.SIZE) + " bits";
        OptionalLong time = AvroTimes.read(type, value, path);
        require(time.isPresent() || (value.isIntegralNumber() && value.canConvertToLong()), path, expected, value);
        long number = time.orElse(value.asLong());
        require(!small || number == (int) number, path, expected, value);
        return number;
    }

    /** As text, so that a float is rounded once. */
    private static String fraction(JsonNode value, boolean inRange, String path) {
        require(value.isNumber() || NOT_FINITE.contains(value.asText()), path, "a number", value);
        require(inRange, path, "a smaller number", value);
        return value.asText();
    }

    private static void require(boolean holds, String path, String expected, JsonNode value) {
        if (!holds) {
            throw UnfitData.expected(path, expected, value);
        }
    }

    private static String listed(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED)))
                + (names.size() > MAX_LISTED ? " and more" : "");
    }
}
