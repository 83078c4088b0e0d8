package io.ottla.schemas.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.Steps;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** What Avro's logical types demand of a value beyond its encoding. A reader throws on a value that breaks them, or builds another. */
public final class AvroMeaningRules {
    /** The text of a UUID, as RFC 4122 has it. */
    public static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Set<String> DEMANDING = Set.of("uuid", "decimal", "big-decimal", "time-millis", "time-micros");
    private static final long MILLIS_OF_DAY = 86_400_000;
    private static final double BITS_OF_DIGIT = Math.log(10) / Math.log(2);

    private AvroMeaningRules() {}

    /** Whether a type in the schema has such a demand. */
    static boolean applyTo(Schema schema) {
        return typesIn(schema).stream()
                .anyMatch(type -> type.getLogicalType() != null
                        && DEMANDING.contains(type.getLogicalType().getName()));
    }

    /** A sentence for each of the specification's logical types that readers ignore in this schema, because it is declared wrongly. The text may refer to other schemas. */
    public static List<String> ignored(String text) {
        return JsonText.parse(text).findParents(LogicalType.LOGICAL_TYPE_PROP).stream()
                .flatMap(type -> whyIgnored(type).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> whyIgnored(JsonNode declared) {
        String name = declared.path(LogicalType.LOGICAL_TYPE_PROP).asText();
        if (!declared.path("type").asText().matches("int|long|bytes|string|fixed")) {
            return Optional.empty();
        }
        try {
            LogicalTypes.fromSchema(new Schema.Parser(NameValidator.NO_VALIDATION).parse(declared.toString()));
            return Optional.empty();
        } catch (RuntimeException invalid) {
            return Optional.of("readers ignore the logical type " + name + ", and see plain "
                    + declared.path("type").asText() + ": " + invalid.getMessage());
        }
    }

    private static Set<Schema> typesIn(Schema schema) {
        Set<Schema> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Schema> open = new ArrayDeque<>(List.of(schema));
        while (!open.isEmpty()) {
            Schema type = open.pop();
            if (seen.add(type)) {
                switch (type.getType()) {
                    case RECORD -> type.getFields().forEach(field -> open.push(field.schema()));
                    case UNION -> open.addAll(type.getTypes());
                    case ARRAY -> open.push(type.getElementType());
                    case MAP -> open.push(type.getValueType());
                    default -> {}
                }
            }
        }
        return seen;
    }

    /** Throws the reason unless an int or a long has a meaning. */
    static void number(Schema type, long value) throws IOException {
        long day = switch (type.getLogicalType()) {
            case LogicalTypes.TimeMillis _ -> MILLIS_OF_DAY;
            case LogicalTypes.TimeMicros _ -> MILLIS_OF_DAY * 1_000;
            case null, default -> 0;
        };
        AvroCheck.require(day == 0 || (value >= 0 && value < day), "a time lies outside the day");
    }

    /** Throws the reason unless a string, bytes or a fixed value have a meaning. */
    static void bytes(Schema type, byte[] value, Steps steps) throws IOException {
        switch (type.getLogicalType()) {
            case LogicalTypes.Decimal decimal -> {
                AvroCheck.require(value.length > 0, "a decimal has no bytes");
                if (!hasAtMost(new BigInteger(value).abs(), decimal.getPrecision(), steps)) {
                    throw new IOException("a decimal has more than " + decimal.getPrecision() + " digits");
                }
            }
            case LogicalTypes.BigDecimal _ -> {
                BinaryDecoder parts = DecoderFactory.get().binaryDecoder(value, null);
                long length = parts.readLong();
                AvroCheck.require(length > 0 && length < value.length, "a decimal has no digits, or too few bytes");
                parts.skipFixed((int) length);
                parts.readInt();
            }
            case LogicalTypes.Uuid _
            when type.getType() == Schema.Type.STRING ->
                AvroCheck.require(
                        UUID_TEXT.matcher(new String(value, ISO_8859_1)).matches(), "a string is no UUID");
            case null, default -> {}
        }
    }

    private static boolean hasAtMost(BigInteger number, int digits, Steps steps) {
        double spareBits = digits * BITS_OF_DIGIT - number.bitLength();
        if (Math.abs(spareBits) > 2) {
            return spareBits > 0;
        }
        steps.take((long) digits * digits / 1_000);
        return number.compareTo(BigInteger.TEN.pow(digits)) < 0;
    }
}
