package io.ottla.connect.convert.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.avro.LogicalTypes;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.IndexedRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Translates one Connect schema, or its values, to Avro. */
final class ToAvro {
    static final String NAMESPACE = "io.confluent.connect.avro.";
    static final String UNION = NAMESPACE + "Union";
    static final String ENUM = NAMESPACE + "Enum";
    static final String RECORD_DOC = NAMESPACE + "record.doc";
    static final String FIELD_DOC = NAMESPACE + "field.doc.";
    static final String FIELD_DEFAULT = NAMESPACE + "field.default";
    static final String ENUM_DOC = NAMESPACE + "enum.doc.";
    static final String ENUM_DEFAULT = NAMESPACE + "enum.default.";
    static final String FIXED_SIZE = "connect.fixed.size";
    private final Map<List<Object>, org.apache.avro.Schema> records = new HashMap<>();
    private final Options options;
    private int unnamed;
    private int entries;
    private int jsonUnions;

    ToAvro(Options options) {
        this.options = options;
    }
    /** Avro takes a default from a union's first branch. */
    org.apache.avro.Schema schema(Schema schema) {
        var required = required(schema);
        if (!schema.isOptional()) {
            return required;
        }
        var branches = new ArrayList<>(FromAvro.branches(required));
        branches.add(schema.defaultValue() == null ? 0 : branches.size(), of(org.apache.avro.Schema.Type.NULL));
        return org.apache.avro.Schema.createUnion(branches);
    }

    private org.apache.avro.Schema required(Schema schema) {
        if (UNION.equals(schema.name())) {
            return org.apache.avro.Schema.createUnion(schema.fields().stream()
                    .map(field -> required(field.schema()))
                    .toList());
        }
        var avro = switch (schema.type()) {
            case INT8, INT16, INT32 -> of(org.apache.avro.Schema.Type.INT);
            case INT64 -> of(org.apache.avro.Schema.Type.LONG);
            case FLOAT32 -> of(org.apache.avro.Schema.Type.FLOAT);
            case FLOAT64 -> of(org.apache.avro.Schema.Type.DOUBLE);
            case BOOLEAN -> of(org.apache.avro.Schema.Type.BOOLEAN);
            case BYTES -> bytes(schema);
            case STRING -> string(schema);
            case ARRAY -> org.apache.avro.Schema.createArray(schema(schema.valueSchema()));
            case MAP ->
                (ConnectData.hasStringKeys(schema)
                                || (options.optionalMapKeys()
                                        && schema.keySchema().type() == Schema.Type.STRING))
                        ? org.apache.avro.Schema.createMap(schema(schema.valueSchema()))
                        : entryList(schema);
            case STRUCT -> struct(schema);
        };
        if (options.metadata() && !avro.hasProps()) {
            annotate(schema, avro);
        }
        switch (ConnectData.name(schema)) {
            case Decimal.LOGICAL_NAME -> {
                int scale = Integer.parseInt(schema.parameters().getOrDefault("scale", "0"));
                avro.addProp("scale", scale);
                avro.addProp(
                        "precision", Integer.parseInt(schema.parameters().getOrDefault(ConnectData.PRECISION, "64")));
                avro.addProp("logicalType", "decimal");
            }
            case Date.LOGICAL_NAME -> LogicalTypes.date().addToSchema(avro);
            case Time.LOGICAL_NAME -> LogicalTypes.timeMillis().addToSchema(avro);
            case Timestamp.LOGICAL_NAME -> LogicalTypes.timestampMillis().addToSchema(avro);
            default -> {}
        }
        return avro;
    }

    private void annotate(Schema schema, org.apache.avro.Schema avro) {
        if (schema.doc() != null) {
            avro.addProp("connect.doc", schema.doc());
        }
        ConnectData.annotate(schema, FIELD_DEFAULT, avro::addProp);
        if (schema.defaultValue() != null && !ConnectData.parameters(schema).containsKey(FIELD_DEFAULT)) {
            avro.addProp("connect.default", literal(value(schema, avro, schema.defaultValue())));
        }
        if (schema.name() != null) {
            avro.addProp("connect.name", schema.name());
        }
        if (schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16) {
            avro.addProp("connect.type", schema.type().getName());
        }
    }

    private org.apache.avro.Schema string(Schema schema) {
        String name = ConnectData.parameters(schema).get(ENUM);
        if (name == null || !options.enhancedAvro()) {
            return of(org.apache.avro.Schema.Type.STRING);
        }
        String simple = name.substring(name.lastIndexOf('.') + 1);
        return org.apache.avro.Schema.createEnum(
                name,
                schema.parameters().get(ENUM_DOC + simple),
                null,
                List.copyOf(ConnectData.symbols(schema, ENUM).keySet()),
                schema.parameters().get(ENUM_DEFAULT + simple));
    }

    /** A decimal is always written as bytes, because its length varies. */
    private org.apache.avro.Schema bytes(Schema schema) {
        String size = ConnectData.parameters(schema).get(FIXED_SIZE);
        return size == null || Decimal.LOGICAL_NAME.equals(schema.name())
                ? of(org.apache.avro.Schema.Type.BYTES)
                : org.apache.avro.Schema.createFixed(name(schema), null, null, Integer.parseInt(size));
    }

    private String name(Schema schema) {
        if (ConnectData.JSON_UNION.equals(schema.name())) {
            return numbered(ConnectData.JSON_UNION, ++jsonUnions);
        }
        return schema.name() == null
                ? numbered(NAMESPACE + "ConnectDefault", ++unnamed)
                : options.fullName(schema.name());
    }

    private org.apache.avro.Schema struct(Schema schema) {
        List<Object> identity = ConnectData.identity(schema);
        var avro = records.get(identity);
        if (avro == null) {
            avro = org.apache.avro.Schema.createRecord(
                    name(schema), ConnectData.parameters(schema).get(RECORD_DOC), null, false);
            records.put(identity, avro);
            avro.setFields(schema.fields().stream()
                    .map(field -> field(
                            field.name(),
                            field.schema(),
                            ConnectData.parameters(schema).get(FIELD_DOC + field.name())))
                    .toList());
        }
        return avro;
    }

    private org.apache.avro.Schema entryList(Schema map) {
        var entry = org.apache.avro.Schema.createRecord(
                map.name() == null ? numbered(NAMESPACE + "MapEntry", ++entries) : name(map),
                null,
                null,
                false,
                List.of(field("key", map.keySchema(), null), field("value", map.valueSchema(), null)));
        if (!entry.getName().equals("MapEntry")) {
            entry.addProp("connect.internal.type", "MapEntry");
        }
        return org.apache.avro.Schema.createArray(entry);
    }

    private org.apache.avro.Schema.Field field(String name, Schema schema, @Nullable String doc) {
        var avro = schema(schema);
        return new org.apache.avro.Schema.Field(
                options.name(name),
                avro,
                options.discardDocs() ? schema.doc() : doc,
                schema.isOptional() || schema.defaultValue() != null
                        ? literal(value(schema, avro, schema.defaultValue()))
                        : null);
    }
    /** A datum in the form that Avro takes for defaults. */
    private static Object literal(@Nullable Object datum) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        if (datum instanceof IndexedRecord record) {
            record.getSchema().getFields().forEach(field -> fields.put(field.name(), literal(record.get(field.pos()))));
            return fields;
        }
        if (datum instanceof Map<?, ?> map) {
            map.forEach((key, value) -> fields.put(key, literal(value)));
            return fields;
        }
        if (datum instanceof List<?> items) {
            return items.stream().map(ToAvro::literal).toList();
        }
        if (datum instanceof GenericFixed fixed) {
            return new String(fixed.bytes(), ISO_8859_1);
        }
        if (datum instanceof ByteBuffer bytes) {
            return new String(Utils.toArray(bytes), ISO_8859_1);
        }
        return datum instanceof GenericData.EnumSymbol symbol
                ? symbol.toString()
                : requireNonNullElse(datum, JsonProperties.NULL_VALUE);
    }

    @Nullable
    Object value(Schema schema, org.apache.avro.Schema target, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        if (value instanceof Struct struct) {
            ConnectData.requireFields(schema, struct);
        }
        if (value instanceof Struct union && UNION.equals(schema.name())) {
            return ConnectData.branch(union)
                    .map(field ->
                            value(field.schema(), FromAvro.branches(target).get(field.index()), union.get(field)))
                    .orElse(null);
        }
        var avro = FromAvro.firstBranch(target);
        return switch (schema.type()) {
            case INT8, INT16 -> ((Number) value).intValue();
            case BYTES -> {
                byte[] bytes = (byte[]) ConnectData.physical(schema, value);
                yield avro.getType() == org.apache.avro.Schema.Type.FIXED ? fixed(avro, bytes) : ByteBuffer.wrap(bytes);
            }
            case STRING ->
                avro.getType() == org.apache.avro.Schema.Type.ENUM ? new GenericData.EnumSymbol(avro, value) : value;
            case ARRAY ->
                new GenericData.Array<Object>(
                        avro,
                        ((List<?>) value)
                                .stream()
                                        .map(item -> value(schema.valueSchema(), avro.getElementType(), item))
                                        .toList());
            case MAP -> map(schema, avro, (Map<?, ?>) value);
            case STRUCT -> {
                var record = new GenericData.Record(avro);
                for (Field field : schema.fields()) {
                    put(record, field.index(), field.schema(), options.value((Struct) value, field));
                }
                yield record;
            }
            default -> ConnectData.physical(schema, value);
        };
    }

    private Object map(Schema schema, org.apache.avro.Schema avro, Map<?, ?> map) {
        if (avro.getType() == org.apache.avro.Schema.Type.MAP) {
            Map<Object, Object> converted = new LinkedHashMap<>();
            map.forEach((key, item) -> converted.put(key, value(schema.valueSchema(), avro.getValueType(), item)));
            return converted;
        }
        var list = new GenericData.Array<Object>(map.size(), avro);
        map.forEach((key, item) -> {
            var entry = new GenericData.Record(avro.getElementType());
            put(entry, 0, schema.keySchema(), key);
            put(entry, 1, schema.valueSchema(), item);
            list.add(entry);
        });
        return list;
    }

    private void put(IndexedRecord record, int index, Schema schema, @Nullable Object value) {
        record.put(
                index, value(schema, record.getSchema().getFields().get(index).schema(), value));
    }

    private static String numbered(String name, int number) {
        return name + (number == 1 ? "" : Integer.toString(number));
    }

    private static org.apache.avro.Schema of(org.apache.avro.Schema.Type type) {
        return org.apache.avro.Schema.create(type);
    }

    private static GenericFixed fixed(org.apache.avro.Schema avro, byte[] bytes) {
        if (bytes.length != avro.getFixedSize()) {
            throw new DataException(
                    avro.getFullName() + " takes " + avro.getFixedSize() + " bytes, not " + bytes.length);
        }
        return new GenericData.Fixed(avro, bytes);
    }
}
