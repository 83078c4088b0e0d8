package io.ottla.records.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.UnfitData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/** Writes JSON in Avro's binary encoding. A mistake names its field. */
final class AvroWriter {
    private static final int MAX_LISTED = 12;

    /** Nested unions of records could multiply the attempts. */
    private static final int MAX_FAILED_ATTEMPTS = 100_000;

    private static final Pattern NOT_FINITE = Pattern.compile("NaN|-?(Infinity|INF)");

    /** A number as people write it. As the bytes of a decimal, it would mean another number. */
    private static final Pattern WRITTEN_NUMBER = Pattern.compile(" *+[-+]?[.,]?\\d[\\d.,]*+([eE][-+]?\\d++)? *+");

    private static final double EXACT_INTEGERS = 0x1p53;

    /** What the schema adds to the data: defaults, and the padding of fixed values. */
    private final DecodedSize added = DecodeLimit.OF_NODE.sizeFor(0);

    /** By path, the name of the type that the value had in the schema that it came from. */
    private final Map<String, String> formerTypes;

    /** Gets the path and the type of each value. */
    private final BiConsumer<String, Schema> written;

    private final Form form;
    private int failedAttempts;

    private enum Form {
        PLAIN,
        /** Also all that Avro's own JSON decoder takes. In a string of bytes, each character is one byte. */
        STANDARD,
        /** Like {@link #STANDARD}, but without the data that Avro's own JSON decoder drops. */
        STRICT
    }

    private AvroWriter(Form form, Map<String, String> formerTypes, BiConsumer<String, Schema> written) {
        this.form = form;
        this.formerTypes = formerTypes;
        this.written = written;
    }

    static byte[] write(Schema schema, JsonNode value) {
        return new AvroWriter(Form.PLAIN, Map.of(), (path, type) -> {}).bytes(schema, value, "");
    }

    /** Writes a value in the standard form. */
    static byte[] encode(Schema schema, JsonNode value, boolean strict) {
        AvroWriter writer = new AvroWriter(strict ? Form.STRICT : Form.STANDARD, Map.of(), (path, type) -> {});
        return schema.getType() == Schema.Type.BYTES
                ? writer.binary(schema, value, "")
                : writer.bytes(schema, value, "");
    }

    /** Writes a value that was shown with another schema. A union takes it in the branch that it had there, if it has that. */
    static byte[] rewrite(Schema schema, JsonNode value, Schema former) {
        Map<String, String> types = new HashMap<>();
        try {
            new AvroWriter(Form.PLAIN, Map.of(), (path, type) -> types.put(path, type.getFullName()))
                    .bytes(former, value, "");
        } catch (UnfitData edited) {
            // The types up to the edit still count.
        }
        return new AvroWriter(Form.PLAIN, types, (path, type) -> {}).bytes(schema, value, "");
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
        written.accept(path, type);
        switch (type.getType()) {
            case RECORD -> fields(type, DebeziumTypes.fields(type, value, path), path, out);
            case UNION -> union(type, value, path, out);
            case ARRAY -> items(type.getElementType(), value, path, out);
            case MAP -> entries(type, value, path, out);
            case ENUM -> {
                if (!value.isTextual() || !type.hasEnumSymbol(value.asText())) {
                    throw UnfitData.expected(path, "one of " + listed(type.getEnumSymbols()), value);
                }
                out.writeEnum(type.getEnumOrdinal(value.asText()));
            }
            case FIXED -> out.writeFixed(binary(type, value, path));
            case BYTES -> out.writeBytes(binary(type, value, path));
            case STRING -> {
                require(value.isTextual(), path, "a string", value);
                require(
                        form == Form.STANDARD
                                || !AvroMeanings.isUuid(type)
                                || AvroMeanings.uuid(value).isPresent(),
                        path,
                        "a UUID",
                        value);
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

    private byte[] binary(Schema type, JsonNode value, String path) {
        if (form == Form.PLAIN || !value.isTextual()) {
            added.take(type.getType() == Schema.Type.FIXED ? type.getFixedSize() : 0);
            return AvroMeanings.toBytes(type, value, path);
        }
        require(
                form == Form.STANDARD || ISO_8859_1.newEncoder().canEncode(value.asText()),
                path,
                "a string of the characters 0 to 255",
                value);
        byte[] bytes = value.asText().getBytes(ISO_8859_1);
        if (form == Form.STRICT && type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            require(
                    !WRITTEN_NUMBER.matcher(value.asText()).matches(),
                    path,
                    "a number without quotes, because a string stands for the bytes of a decimal",
                    value);
            int most = decimal.getPrecision();
            boolean fits = Decimals.show(bytes, 0)
                    .filter(number -> number.decimalValue().precision() <= most)
                    .isPresent();
            require(fits, path, "a number, or the bytes of one with at most " + most + " digits", value);
        }
        return AvroMeanings.ofSize(type, bytes, path);
    }

    private void fields(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isObject(), path, "an object", value);
        boolean mayHaveUnknown = form == Form.STANDARD;
        if (!mayHaveUnknown) {
            requireKnown(type, value, path);
        }
        for (Schema.Field field : type.getFields()) {
            String place = UnfitData.below(path, field.name());
            JsonNode given = given(field, value);
            if (given != null) {
                value(field.schema(), given, place, out);
                continue;
            }
            if (mayHaveUnknown) {
                // An unknown field may be the missing one, mistyped.
                requireKnown(type, value, path);
                mayHaveUnknown = false;
            }
            writeDefault(field, place, out);
        }
    }

    private @Nullable JsonNode given(Schema.Field field, JsonNode record) {
        JsonNode named = record.get(field.name());
        return named != null || form == Form.PLAIN
                ? named
                : field.aliases().stream()
                        .filter(record::has)
                        .findFirst()
                        .map(record::get)
                        .orElse(null);
    }

    private void requireKnown(Schema type, JsonNode record, String path) {
        for (Map.Entry<String, JsonNode> given : record.properties()) {
            String name = given.getKey();
            if (type.getField(name) == null
                    && type.getFields().stream()
                            .noneMatch(field -> field.aliases().contains(name)
                                    && form != Form.PLAIN
                                    && !record.has(field.name()))) {
                throw UnfitData.at(
                        UnfitData.below(path, name),
                        "is not in the schema, which has "
                                + listed(type.getFields().stream()
                                        .map(Schema.Field::name)
                                        .toList()));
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
        Integer named = form != Form.PLAIN && value.isObject() && !value.isEmpty()
                ? type.getIndexNamed(value.fieldNames().next())
                : null;
        if (named != null && (value.size() == 1 || form == Form.STANDARD)) {
            out.writeIndex(named);
            value(type.getTypes().get(named), value.elements().next(), path, out);
            return;
        }
        List<Map.Entry<Schema, JsonNode>> attempts = attempts(type, value, path);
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

    /** The branches to try, each with its value. */
    private List<Map.Entry<Schema, JsonNode>> attempts(Schema type, JsonNode value, String path) {
        List<Map.Entry<Schema, JsonNode>> attempts = new ArrayList<>();
        AvroUnions.named(type, value)
                .ifPresent(branch ->
                        attempts.add(Map.entry(branch, value.elements().next())));
        AvroUnions.called(type, formerTypes.get(path))
                .map(List::of)
                .orElseGet(() -> AvroUnions.candidates(type, value))
                .forEach(branch -> attempts.add(Map.entry(branch, value)));
        if (attempts.isEmpty() && type.getTypes().size() == (type.isNullable() ? 2 : 1)) {
            // The only branch says best what is wrong.
            type.getTypes().stream()
                    .filter(branch -> !branch.isNullable())
                    .forEach(branch -> attempts.add(Map.entry(branch, value)));
        }
        if (form != Form.PLAIN && value.isTextual()) {
            // The text of a decimal or a UUID would be taken for its bytes.
            attempts.removeIf(attempt -> AvroMeanings.isMoreThanBytes(attempt.getKey()));
        }
        return attempts;
    }

    private void items(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isArray(), path, "a list", value);
        out.setItemCount(value.size());
        for (int index = 0; index < value.size(); index++) {
            value(type, value.get(index), path + "[" + index + "]", out);
        }
        out.writeArrayEnd();
    }

    @SuppressWarnings("UndefinedEquals") // Avro takes any text as a key, and these are all strings
    private void entries(Schema type, JsonNode value, String path, BinaryEncoder out) throws IOException {
        require(value.isObject(), path, "an object", value);
        // The bytes of a key choose its partition, so the standard form has the order of Avro's own decoder.
        Map<CharSequence, JsonNode> members = form == Form.PLAIN ? new LinkedHashMap<>() : new HashMap<>();
        boolean hasStrings = form == Form.PLAIN || "String".equals(type.getProp(GenericData.STRING_PROP));
        value.forEachEntry((name, member) -> members.put(hasStrings ? name : new Utf8(name), member));
        out.setItemCount(members.size());
        for (Map.Entry<CharSequence, JsonNode> entry : members.entrySet()) {
            out.writeString(entry.getKey());
            value(
                    type.getValueType(),
                    entry.getValue(),
                    UnfitData.below(path, entry.getKey().toString()),
                    out);
        }
        out.writeMapEnd();
    }

    private long whole(Schema type, JsonNode value, String path) {
        boolean small = type.getType() == Schema.Type.INT;
        String expected = small ? "a whole number of 32 bits" : "a whole number of 64 bits";
        long number;
        if (form != Form.PLAIN && value.isNumber()) {
            // Avro's decoder takes a fraction that is whole as a float or a double.
            double near = value.doubleValue();
            require(
                    value.canConvertToLong() && (small ? Float.parseFloat(value.asText()) : near) % 1 == 0,
                    path,
                    expected,
                    value);
            number = Math.abs(near) < EXACT_INTEGERS ? Math.round(near) : value.longValue();
        } else {
            OptionalLong time = AvroTimes.read(type, value, path);
            require(time.isPresent() || (value.isIntegralNumber() && value.canConvertToLong()), path, expected, value);
            number = time.orElse(value.asLong());
        }
        require(!small || number == (int) number, path, expected, value);
        return number;
    }

    /** As text, so that a float is rounded once. */
    private String fraction(JsonNode value, boolean inRange, String path) {
        require(value.isNumber() || NOT_FINITE.matcher(value.asText()).matches(), path, "a number", value);
        require(inRange || form == Form.STANDARD, path, "a smaller number", value);
        return value.asText().replace("INF", "Infinity");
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
