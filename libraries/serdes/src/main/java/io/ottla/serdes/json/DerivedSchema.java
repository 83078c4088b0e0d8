package io.ottla.serdes.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.AnyGetterWriter;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.ContainerSerializer;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.UnwrappingBeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.std.StaticListSerializerBase;
import com.fasterxml.jackson.databind.type.ResolvedRecursiveType;
import com.fasterxml.jackson.databind.util.Annotations;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.ottla.schemas.JsonText;
import java.lang.annotation.Annotation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON Schema of what a mapper writes for a class. It asks Jackson's own serializers, so names and annotations are followed.
 * All but primitives may be null. Where a serializer is the application's own, any value is allowed.
 *
 * <p>An object is closed, unless it stands in a field whose class is not final: a subclass may have more properties.
 */
final class DerivedSchema {
    static final String DRAFT = "http://json-schema.org/draft-07/schema#";

    private static final int MAX_DEFINITIONS = 500;
    private static final Map<String, List<Class<?>>> SCALARS = Map.of(
            "boolean", List.of(Boolean.class),
            "integer", List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class),
            "number", List.of(Float.class, Double.class, BigDecimal.class, Duration.class),
            "string",
                    List.of(
                            String.class,
                            Character.class,
                            byte[].class,
                            char[].class,
                            UUID.class,
                            URI.class,
                            Date.class,
                            Instant.class,
                            LocalDate.class,
                            LocalTime.class,
                            LocalDateTime.class,
                            OffsetDateTime.class,
                            ZonedDateTime.class));

    /** These change what a serializer writes. */
    private static final List<Class<? extends Annotation>> CUSTOM = List.of(
            JsonSerialize.class, JsonFormat.class, JsonRawValue.class, JsonIdentityInfo.class, JsonTypeInfo.class);

    private final ObjectMapper mapper;
    private final SerializerProvider serializers;
    private final ObjectNode definitions = JsonText.object();
    private final Map<JavaType, String> names = new HashMap<>();

    private DerivedSchema(ObjectMapper mapper) {
        this.mapper = mapper;
        this.serializers = mapper.getSerializerProviderInstance();
    }

    static JsonNode of(ObjectMapper mapper, Class<?> root) {
        DerivedSchema derived = new DerivedSchema(mapper);
        ObjectNode schema = JsonText.object().put("$schema", DRAFT).put("title", root.getSimpleName());
        schema.setAll(derived.of(mapper.constructType(root), true));
        return derived.definitions.isEmpty() ? schema : schema.set("definitions", derived.definitions);
    }

    /** The form that Confluent's converters read as an optional field. */
    private ObjectNode nullable(JavaType type) {
        if (type.isReferenceType()) {
            return nullable(
                    type.getContentType().isPrimitive()
                            ? mapper.constructType(boxed(type.getContentType()))
                            : type.getContentType());
        }
        ObjectNode value = of(type, false);
        if (type.isPrimitive() || value.isEmpty()) {
            return value;
        }
        ObjectNode either = JsonText.object();
        either.putArray("oneOf").add(typed("null")).add(value);
        return either;
    }

    private ObjectNode of(JavaType type, boolean isRoot) {
        Annotations annotations =
                mapper.getSerializationConfig().introspectClassAnnotations(type).getClassAnnotations();
        // A record's own class is known. In a field, any subclass may stand.
        if (CUSTOM.stream().anyMatch(custom -> annotations.has(custom) && !(isRoot && custom == JsonTypeInfo.class))) {
            return JsonText.object();
        }
        Class<?> boxed = boxed(type);
        String scalar = SCALARS.entrySet().stream()
                .filter(row -> row.getValue().contains(boxed))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
        if (scalar != null) {
            return boxed == Double.class || boxed == Float.class ? floating() : typed(scalar);
        }
        try {
            JsonSerializer<?> serializer = serializers.findValueSerializer(type, null);
            TypeSerializer typeId = serializers.findTypeSerializer(type);
            if (serializer instanceof BeanSerializer bean) {
                return isRoot ? object(type, bean, typeId) : defined(type, bean);
            }
            if (type.isEnumType() && typeId == null) {
                return constants(type);
            }
            if (serializer instanceof ContainerSerializer<?>
                    || (type.isArrayType() && type.getContentType().isPrimitive())
                    || serializer instanceof StaticListSerializerBase<?>) {
                return typeId != null || !type.isContainerType() ? JsonText.object() : container(type);
            }
            return JsonText.object();
        } catch (JsonMappingException e) {
            // The declared type cannot be written, but a subclass may be. Writing the record tells.
            return JsonText.object();
        }
    }

    /** Jackson writes the numbers that JSON lacks as strings. For Connect, the value stays a number and is no union. */
    private static ObjectNode floating() {
        ObjectNode named = typed("string");
        named.putArray("enum").add("NaN").add("Infinity").add("-Infinity");
        ObjectNode number = JsonText.object().put("connect.type", "float64");
        number.putArray("oneOf").add(typed("number")).add(named);
        return number;
    }

    private ObjectNode constants(JavaType type) {
        List<JsonNode> values = Stream.of(
                        ClassUtil.findEnumType(type.getRawClass()).getEnumConstants())
                .<JsonNode>map(mapper::valueToTree)
                .distinct()
                .toList();
        ObjectNode constants = JsonText.object();
        if (!values.isEmpty() && values.stream().allMatch(JsonNode::isTextual)) {
            constants.put("type", "string").putArray("enum").addAll(values);
        }
        return constants;
    }

    /** A class that extends a container may hold itself. */
    private ObjectNode container(JavaType type) {
        ObjectNode content = type.getContentType() instanceof ResolvedRecursiveType
                ? JsonText.object()
                : nullable(type.getContentType());
        return type.isMapLikeType()
                ? typed("object").set("additionalProperties", content)
                : typed("array").set("items", content);
    }

    private ObjectNode defined(JavaType type, BeanSerializer bean) {
        if (type.isAbstract() || names.size() >= MAX_DEFINITIONS) {
            return JsonText.object();
        }
        if (!names.containsKey(type)) {
            String simple = type.getRawClass().getSimpleName().replaceAll("\\W", "_");
            String name = definitions.has(simple) ? simple + "-" + names.size() : simple;
            names.put(type, name);
            ObjectNode definition = definitions.putObject(name).setAll(object(type, bean, null));
            if (!type.isFinal()) {
                definition.put("additionalProperties", true);
            }
        }
        return JsonText.object().put("$ref", "#/definitions/" + names.get(type));
    }

    private ObjectNode object(JavaType type, JsonSerializer<?> bean, @Nullable TypeSerializer typeId) {
        ObjectNode object = typed("object");
        ObjectNode properties = object.putObject("properties");
        boolean isOpen = false;
        for (Iterator<PropertyWriter> writers = bean.properties(); writers.hasNext(); ) {
            PropertyWriter writer = writers.next();
            if (writer instanceof AnyGetterWriter || writer instanceof UnwrappingBeanPropertyWriter) {
                isOpen = true;
            } else {
                boolean isCustom = CUSTOM.stream()
                        .map(writer::getAnnotation)
                        .anyMatch(custom -> custom != null && !keepsText(custom, writer.getType()));
                // The name of a value's type may stand beside it.
                isOpen |= writer instanceof BeanPropertyWriter plain
                        && plain.getTypeSerializer() != null
                        && plain.getTypeSerializer().getTypeInclusion() == JsonTypeInfo.As.EXTERNAL_PROPERTY;
                properties.set(writer.getName(), isCustom ? JsonText.object() : nullable(writer.getType()));
            }
        }
        if (typeId != null && typeId.getPropertyName() == null) {
            // The object is wrapped in its type's name.
            return JsonText.object();
        }
        if (typeId != null) {
            properties.putIfAbsent(typeId.getPropertyName(), typed("string"));
        }
        return object.put(
                "additionalProperties",
                isOpen || mapper.getSerializationConfig().introspect(type).findAnyGetter() != null);
    }

    private static ObjectNode typed(String type) {
        return JsonText.object().put("type", type);
    }

    private static Class<?> boxed(JavaType type) {
        return type.isPrimitive() ? ClassUtil.wrapperType(type.getRawClass()) : type.getRawClass();
    }

    /** A date with a pattern is still a string. */
    private static boolean keepsText(Annotation custom, JavaType type) {
        return custom instanceof JsonFormat format
                && (format.shape() == JsonFormat.Shape.ANY || format.shape() == JsonFormat.Shape.STRING)
                && SCALARS.getOrDefault("string", List.of()).contains(type.getRawClass());
    }
}
