package io.ottla.connect.convert;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** The switches of a registry converter, under Confluent's names. */
public record Options(
        boolean metadata,
        boolean keepNulls,
        boolean scrubNames,
        boolean enhancedAvro,
        boolean optionalForNullables,
        boolean wrapperForNullables,
        boolean numericDecimals,
        boolean additionalProperties,
        boolean optionalMapKeys,
        boolean discardDocs,
        boolean enhancedProtobuf,
        boolean intForEnums,
        boolean flattenUnions,
        boolean indexForUnions,
        boolean unwrapRoot) {
    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z_]\\w*");

    /** Ignoring one of these would silently change the shape of the data. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "generalized.sum.type.support",
            "true",
            "generate.struct.for.nulls",
            "true",
            "preserve.additional.properties",
            "true",
            "flatten.singleton.unions",
            "false",
            "optional.for.proto2",
            "false");

    /** Reads them from the settings of a converter. */
    public static Options of(Map<String, ?> given) {
        UNSUPPORTED.forEach((key, value) -> {
            if (is(given, key, value)) {
                throw new ConfigException(key + "=" + value
                        + " is not supported; remove it, or install Confluent's converter as a plugin");
            }
        });
        return new Options(
                !is(given, "connect.meta.data", "false"),
                is(given, "ignore.default.for.nullables", "true"),
                is(given, "scrub.invalid.names", "true"),
                is(given, "enhanced.avro.schema.support", "true"),
                is(given, "optional.for.nullables", "true"),
                is(given, "wrapper.for.nullables", "true"),
                is(given, "decimal.format", "numeric"),
                !is(given, "object.additional.properties", "false"),
                is(given, "allow.optional.map.keys", "true"),
                is(given, "discard.type.doc.default", "true"),
                is(given, "enhanced.protobuf.schema.support", "true"),
                is(given, "int.for.enums", "true"),
                is(given, "flatten.unions", "true"),
                !is(given, "generate.index.for.unions", "false"),
                !is(given, "wrapper.for.raw.primitives", "false"));
    }

    private static boolean is(Map<String, ?> given, String key, String value) {
        return String.valueOf(given.get(key)).strip().equalsIgnoreCase(value);
    }
    /** The value to write for a field. */
    public @Nullable Object value(Struct struct, Field field) {
        return keepNulls && field.schema().isOptional() ? struct.getWithoutDefault(field.name()) : struct.get(field);
    }
    /** A name without dots, made valid if that is switched on. The user has not chosen those of a JSON union's branches. */
    public String name(String name) {
        return (scrubNames || name.startsWith(ConnectData.JSON_UNION))
                        && !VALID_NAME.matcher(name).matches()
                ? URLEncoder.encode(name, StandardCharsets.UTF_8)
                        .replaceAll("\\W", "_")
                        .replaceFirst("^(?=\\d)", "x")
                : name;
    }
    /** A dotted name, made valid if that is switched on. */
    public String fullName(String name) {
        return Stream.of(name.split("\\.")).map(this::name).collect(Collectors.joining("."));
    }
}
