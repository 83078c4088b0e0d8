package io.ottla.connect.convert.avro;

import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.IndexedRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** Translates one Avro schema, or its values, to Connect. */
final class FromAvro {
    private static final Map<String, String> LOGICAL = Map.of(
            "decimal",
            Decimal.LOGICAL_NAME,
            "date",
            Date.LOGICAL_NAME,
            "time-millis",
            Time.LOGICAL_NAME,
            "timestamp-millis",
            Timestamp.LOGICAL_NAME);
    /** The records being translated. A recursive field refers to its builder. */
    private final Map<String, SchemaBuilder> open = new HashMap<>();

    private final Options options;

    FromAvro(Options options) {
        this.options = options;
    }

    static List<org.apache.avro.Schema> branches(org.apache.avro.Schema avro) {
        return avro.isUnion()
                ? avro.getTypes().stream()
                        .filter(branch -> branch.getType() != org.apache.avro.Schema.Type.NULL)
                        .toList()
                : List.of(avro);
    }

    static org.apache.avro.Schema firstBranch(org.apache.avro.Schema avro) {
        return avro.isUnion()
                ? avro.getTypes().get(avro.getTypes().get(0).getType() == org.apache.avro.Schema.Type.NULL ? 1 : 0)
                : avro;
    }

    Schema schema(org.apache.avro.Schema given, boolean forceOptional, @Nullable Object fallback) {
        boolean optional = forceOptional || given.isNullable();
        var avro = branches(given).size() == 1 ? firstBranch(given) : given;
        String identity = avro.getFullName() + "/" + optional;
        SchemaBuilder known = open.get(identity);
        if (known != null) {
            return known;
        }
        SchemaBuilder builder = builder(avro);
        if (optional) {
            builder.optional();
        }
        annotate(avro, builder);
        if (options.metadata() && !options.discardDocs()) {
            keepDocs(avro, builder);
        }
        if (avro.getType() == org.apache.avro.Schema.Type.RECORD) {
            open.put(identity, builder);
            avro.getFields()
                    .forEach(field -> builder.field(field.name(), schema(field.schema(), false, defaultOf(field))));
            open.remove(identity);
        } else if (avro.isUnion()) {
            branches(avro)
                    .forEach(branch -> builder.field(
                            options.enhancedAvro() ? branch.getFullName() : branch.getName(),
                            schema(branch, true, null)));
        } else if (fallback != null && avro.propsContainsKey("connect.default")) {
            builder.defaultValue(value(builder, avro, fallback));
        } else if (fallback != null && !given.isUnion()) {
            // A nullable field gets no default, because Connect would return it instead of a written null.
            builder.defaultValue(value(builder, avro, fallback)).parameter(ToAvro.FIELD_DEFAULT, "true");
        }
        return builder.build();
    }

    /** Older registries accepted defaults that do not fit their field. Such a default is ignored. */
    private static @Nullable Object defaultOf(org.apache.avro.Schema.Field field) {
        try {
            return field.hasDefaultValue() ? GenericData.get().getDefaultValue(field) : null;
        } catch (AvroRuntimeException invalid) {
            return null;
        }
    }

    private SchemaBuilder builder(org.apache.avro.Schema avro) {
        return switch (avro.getType()) {
            case BOOLEAN -> SchemaBuilder.bool();
            case INT ->
                SchemaBuilder.type(Schema.Type.valueOf(requireNonNullElse(avro.getProp("connect.type"), "int32")
                        .toUpperCase(Locale.ROOT)));
            case LONG -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case BYTES, FIXED -> SchemaBuilder.bytes();
            case STRING, ENUM, NULL -> SchemaBuilder.string();
            case RECORD -> SchemaBuilder.struct();
            case UNION -> SchemaBuilder.struct().name(ToAvro.UNION);
            case MAP -> SchemaBuilder.map(Schema.STRING_SCHEMA, schema(avro.getValueType(), false, null));
            case ARRAY -> {
                var element = avro.getElementType();
                Schema item = schema(element, false, null);
                boolean entry = element.getFullName().equals(ToAvro.NAMESPACE + "MapEntry")
                        || "MapEntry".equals(element.getProp("connect.internal.type"));
                yield entry
                        ? SchemaBuilder.map(
                                item.field("key").schema(), item.field("value").schema())
                        : SchemaBuilder.array(item);
            }
        };
    }

    private static void annotate(org.apache.avro.Schema avro, SchemaBuilder builder) {
        // Avro's specification ignores a logical type that does not fit.
        String logical = fitting(builder, LOGICAL.get(String.valueOf(avro.getProp("logicalType"))));
        String name = logical != null ? logical : fitting(builder, avro.getProp("connect.name"));
        if (name != null) {
            builder.name(name);
        } else if (Set.of(
                                org.apache.avro.Schema.Type.RECORD,
                                org.apache.avro.Schema.Type.ENUM,
                                org.apache.avro.Schema.Type.FIXED)
                        .contains(avro.getType())
                && !avro.getFullName().startsWith(ToAvro.NAMESPACE)) {
            builder.name(avro.getFullName());
        }
        if (avro.getObjectProp("connect.version") instanceof Integer version) {
            builder.version(version);
        } else if (logical != null) {
            builder.version(1);
        }
        builder.doc(avro.getProp("connect.doc"));
        if (Decimal.LOGICAL_NAME.equals(logical)) {
            builder.parameter("scale", Objects.toString(avro.getObjectProp("scale"), "0"));
            if (avro.getObjectProp("precision") instanceof Integer precision && precision != 64) {
                builder.parameter(ConnectData.PRECISION, precision.toString());
            }
        }
        if (avro.getType() == org.apache.avro.Schema.Type.FIXED) {
            builder.parameter(ToAvro.FIXED_SIZE, Integer.toString(avro.getFixedSize()));
        }
        if (avro.getType() == org.apache.avro.Schema.Type.ENUM) {
            builder.parameter(ToAvro.ENUM, avro.getFullName());
            avro.getEnumSymbols().forEach(symbol -> builder.parameter(ToAvro.ENUM + "." + symbol, symbol));
        }
        if (avro.getObjectProp("connect.parameters") instanceof Map<?, ?> parameters) {
            parameters.forEach((key, value) -> builder.parameter(key.toString(), value.toString()));
        }
    }

    private static @Nullable String fitting(SchemaBuilder builder, @Nullable String name) {
        return ConnectData.mayName(builder.type(), name) ? name : null;
    }

    private static void keepDocs(org.apache.avro.Schema avro, SchemaBuilder builder) {
        Map<String, String> docs = new LinkedHashMap<>();
        if (avro.getType() == org.apache.avro.Schema.Type.RECORD) {
            docs.put(ToAvro.RECORD_DOC, avro.getDoc());
            avro.getFields().forEach(field -> docs.put(ToAvro.FIELD_DOC + field.name(), field.doc()));
        } else if (avro.getType() == org.apache.avro.Schema.Type.ENUM) {
            docs.put(ToAvro.ENUM_DOC + avro.getName(), avro.getDoc());
            docs.put(ToAvro.ENUM_DEFAULT + avro.getName(), avro.getEnumDefault());
        }
        docs.values().removeIf(Objects::isNull);
        builder.parameters(docs);
    }

    static @Nullable Object value(Schema schema, org.apache.avro.Schema given, @Nullable Object datum) {
        if (datum == null) {
            return null;
        }
        if (ToAvro.UNION.equals(schema.name())) {
            var branch = given.getTypes().get(GenericData.get().resolveUnion(given, datum));
            Field field = schema.fields().get(branches(given).indexOf(branch));
            return new Struct(schema).put(field, value(field.schema(), branch, datum));
        }
        var avro = firstBranch(given);
        return switch (schema.type()) {
            case BYTES ->
                ConnectData.logical(
                        schema,
                        datum instanceof GenericFixed fixed ? fixed.bytes() : Utils.toArray((ByteBuffer) datum));
            case ARRAY ->
                ((List<?>) datum)
                        .stream()
                                .map(item -> value(schema.valueSchema(), avro.getElementType(), item))
                                .toList();
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                if (datum instanceof Map<?, ?> plain) {
                    plain.forEach((key, item) ->
                            map.put(key.toString(), value(schema.valueSchema(), avro.getValueType(), item)));
                } else {
                    ((List<?>) datum)
                            .forEach(entry -> map.put(
                                    field(schema.keySchema(), (IndexedRecord) entry, 0),
                                    field(schema.valueSchema(), (IndexedRecord) entry, 1)));
                }
                yield map;
            }
            case STRUCT -> {
                Struct struct = new Struct(schema);
                for (Field field : schema.fields()) {
                    struct.put(field, field(field.schema(), (IndexedRecord) datum, field.index()));
                }
                yield struct;
            }
            default -> ConnectData.logical(schema, datum);
        };
    }

    private static @Nullable Object field(Schema schema, IndexedRecord record, int index) {
        return value(schema, record.getSchema().getFields().get(index).schema(), record.get(index));
    }
}
