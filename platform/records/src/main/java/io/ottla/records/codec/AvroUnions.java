package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the branch of a union that a plain JSON value belongs to. */
final class AvroUnions {
    private static final List<Schema.Type> PREFERENCE = List.of(
            Schema.Type.NULL,
            Schema.Type.BOOLEAN,
            Schema.Type.INT,
            Schema.Type.LONG,
            Schema.Type.DOUBLE,
            Schema.Type.FLOAT,
            Schema.Type.ENUM,
            Schema.Type.STRING,
            Schema.Type.ARRAY,
            Schema.Type.RECORD,
            Schema.Type.MAP,
            Schema.Type.FIXED,
            Schema.Type.BYTES);

    private static final Set<Schema.Type> NAMED = Set.of(Schema.Type.RECORD, Schema.Type.ENUM, Schema.Type.FIXED);

    private AvroUnions() {}

    /** The branch that the value names as Avro's JSON encoding does, such as <code>{"string": "x"}</code>. */
    static Optional<Schema> named(Schema union, JsonNode value) {
        if (!value.isObject() || value.size() != 1) {
            return Optional.empty();
        }
        return Optional.ofNullable(union.getIndexNamed(value.fieldNames().next()))
                .map(union.getTypes()::get);
    }

    /** The record, enum or fixed branch that has this full name, or has it as an alias. */
    static Optional<Schema> called(Schema union, @Nullable String name) {
        return name == null
                ? Optional.empty()
                : union.getTypes().stream()
                        .filter(branch -> NAMED.contains(branch.getType()))
                        .filter(branch -> branch.getFullName().equals(name)
                                || branch.getAliases().contains(name))
                        .findFirst();
    }

    /** The branches that may take the value, the likeliest first. */
    static List<Schema> candidates(Schema union, JsonNode value) {
        List<Schema> found = new ArrayList<>(2);
        for (Schema branch : union.getTypes()) {
            if (takes(branch, value)) {
                found.add(branch);
            }
        }
        found.sort(Comparator.comparingInt(branch -> PREFERENCE.indexOf(branch.getType())));
        return found;
    }

    private static boolean takes(Schema type, JsonNode value) {
        return switch (type.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT -> (value.isIntegralNumber() && value.canConvertToInt()) || AvroTimes.mayBe(type, value);
            case LONG -> value.isIntegralNumber() || AvroTimes.mayBe(type, value);
            case FLOAT, DOUBLE -> value.isNumber();
            case ENUM -> value.isTextual() && type.hasEnumSymbol(value.asText());
            case STRING -> value.isTextual();
            case ARRAY -> value.isArray();
            case RECORD ->
                value.isObject()
                        ? value.properties().stream().allMatch(one -> type.getField(one.getKey()) != null)
                        : DebeziumTypes.isDecimal(type) && Decimals.in(value).isPresent();
            case MAP -> value.isObject();
            case BYTES, FIXED -> AvroMeanings.mayBe(type, value);
            case UNION -> false;
        };
    }
}
