package io.ottla.serdes.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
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
import java.io.IOException;
import java.io.OutputStream;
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
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON Schema of what a mapper writes for a class. It asks Jackson's own serializers, so names and annotations are followed.
 * Objects are closed, and all but primitives may be null. Where a serializer is the application's own, any value is allowed.
 *
 * <p>A class does not tell two things: a field may hold a subclass with more properties, and a {@code double} may be NaN, which is
 * written as a string. Such a record gets the {@link #wide} schema, which reads all records of the exact one.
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
    private final Class<?> root;
    private final boolean isWide;
    private final ObjectNode definitions = JsonText.object();
    private final Map<JavaType, String> names = new HashMap<>();
    private final Set<Class<?>> closed = new HashSet<>();
    private final ObjectNode schema;
    private boolean hasFloats;

    /** The exact schema of a class. */
    DerivedSchema(ObjectMapper mapper, Class<?> root) {
        this(mapper, root, false);
    }

    private DerivedSchema(ObjectMapper mapper, Class<?> root, boolean isWide) {
        this.mapper = mapper;
        this.serializers = mapper.getSerializerProviderInstance();
        this.root = root;
        this.isWide = isWide;
        this.schema = JsonText.object().put("$schema", DRAFT).put("title", root.getSimpleName());
        schema.setAll(of(mapper.constructType(root), true));
        if (!definitions.isEmpty()) {
            schema.set("definitions", definitions);
        }
    }

    JsonNode schema() {
        return schema;
    }

    /** The same with open objects within it, and with the names of the numbers that JSON lacks. */
    DerivedSchema wide() {
        return new DerivedSchema(mapper, root, true);
    }

    /** Writes a record, and returns whether the exact schema describes it. */
    boolean write(Object record, OutputStream out) throws IOException {
        try (Watching watching = new Watching(mapper.createGenerator(out))) {
            mapper.writeValue(watching, record);
            return watching.isExact;
        }
    }

    private final class Watching extends JsonGeneratorDelegate {
        private boolean isExact = true;

        Watching(JsonGenerator generator) {
            super(generator, false);
        }

        @Override
        public void writeStartObject(@Nullable Object value) throws IOException {
            boolean isNested = !getOutputContext().inRoot();
            for (Class<?> type = value == null ? null : value.getClass().getSuperclass();
                    isNested && type != null;
                    type = type.getSuperclass()) {
                isExact &= !closed.contains(type);
            }
            super.writeStartObject(value);
        }

        @Override
        public void writeNumber(double number) throws IOException {
            isExact &= !hasFloats || Double.isFinite(number);
            super.writeNumber(number);
        }

        @Override
        public void writeNumber(float number) throws IOException {
            isExact &= !hasFloats || Float.isFinite(number);
            super.writeNumber(number);
        }

        @Override
        public void writeArray(double[] numbers, int offset, int length) throws IOException {
            isExact &= !hasFloats
                    || Arrays.stream(numbers, offset, offset + length).allMatch(Double::isFinite);
            super.writeArray(numbers, offset, length);
        }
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

    private ObjectNode floating() {
        hasFloats = true;
        ObjectNode number = JsonText.object();
        if (isWide) {
            number.putArray("oneOf")
                    .add(typed("number"))
                    .addObject()
                    .put("type", "string")
                    .putArray("enum")
                    .add("NaN")
                    .add("Infinity")
                    .add("-Infinity");
        }
        return isWide ? number : typed("number");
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
            closed.add(type.getRawClass());
            ObjectNode definition = definitions.putObject(name).setAll(object(type, bean, null));
            if (isWide && !type.isFinal()) {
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
