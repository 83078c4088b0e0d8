package io.ottla.connect.convert.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import io.ottla.schemas.protobuf.KnownFiles;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Translates one Connect schema to a Protobuf message type. */
final class ProtoText {
    static final String TAG = "io.confluent.connect.protobuf.Tag";
    static final String TYPE = "io.confluent.connect.protobuf.Type";
    static final String ENUM = "io.confluent.connect.protobuf.Enum";
    static final String UNION = "io.confluent.connect.protobuf.Union.";
    static final String WRAPPERS = "google/protobuf/wrappers.proto";
    static final Map<String, String> LOGICAL = Map.of(
            Decimal.LOGICAL_NAME,
            "confluent.type.Decimal",
            Date.LOGICAL_NAME,
            "google.type.Date",
            Time.LOGICAL_NAME,
            "google.type.TimeOfDay",
            Timestamp.LOGICAL_NAME,
            "google.protobuf.Timestamp");
    private final Set<String> imports = new TreeSet<>();
    private final Options options;

    /** The names of the enclosing messages, which recursive fields refer to. */
    private final Map<List<Object>, String> open = new HashMap<>();

    private int unnamed;
    private int jsonUnions;

    ProtoText(Options options) {
        this.options = options;
    }

    Descriptor descriptor(Schema schema) {
        if (schema.type() != Schema.Type.STRUCT) {
            return KnownFiles.find(WRAPPERS).orElseThrow().findMessageTypeByName(scalar(schema) + "Value");
        }
        String message = message(name(schema), schema);
        String full = options.fullName(ConnectData.name(schema));
        StringBuilder text = new StringBuilder("syntax = \"proto3\";\n");
        if (full.contains(".")) {
            text.append("package ").append(full, 0, full.lastIndexOf('.')).append(";\n");
        }
        imports.forEach(file -> text.append("import \"").append(file).append("\";\n"));
        return new ProtobufLanguage()
                .parse(text + message, List.of(), false)
                .file()
                .getMessageTypes()
                .get(0);
    }

    private String name(Schema schema) {
        if (ConnectData.JSON_UNION.equals(schema.name())) {
            return ++jsonUnions == 1 ? "OneOf" : "OneOf" + jsonUnions;
        }
        return schema.name() == null
                ? "ConnectDefault" + ++unnamed
                : identifier(schema.name().substring(schema.name().lastIndexOf('.') + 1), options);
    }

    static String identifier(String name, Options options) {
        String valid = options.name(name);
        return options.scrubNames() && valid.startsWith("_") ? "x" + valid : valid;
    }

    static boolean isOneof(Schema schema) {
        return ConnectData.name(schema).startsWith(UNION);
    }

    private String message(String name, Schema struct) {
        open.put(ConnectData.identity(struct), name);
        Map<String, String> nested = new LinkedHashMap<>();
        Set<String> taken = struct.fields().stream()
                .flatMap(field -> isOneof(field.schema()) ? field.schema().fields().stream() : Stream.of(field))
                .map(field -> ConnectData.parameters(field.schema()).getOrDefault(TAG, ""))
                .collect(Collectors.toSet());
        Iterator<String> freeTags = Stream.iterate(1, tag -> tag + 1)
                .map(String::valueOf)
                .filter(tag -> !taken.contains(tag))
                .iterator();
        StringBuilder text = new StringBuilder("message " + name + " {\n");
        for (Field field : struct.fields()) {
            Schema schema = field.schema();
            if (isOneof(schema)) {
                text.append("oneof ").append(name(schema)).append(" {\n");
                schema.fields().forEach(member -> text.append(field(member, false, freeTags, struct, nested)));
                text.append("}\n");
            } else {
                text.append(label(schema))
                        .append(field(field, options.wrapperForNullables(), freeTags, struct, nested));
            }
        }
        open.remove(ConnectData.identity(struct));
        return text + String.join("", nested.values()) + "}\n";
    }

    private String label(Schema schema) {
        if (schema.type() == Schema.Type.ARRAY || schema.type() == Schema.Type.MAP) {
            return "repeated ";
        }
        return schema.isOptional() && options.optionalForNullables() ? "optional " : "";
    }

    private String field(
            Field field, boolean wrap, Iterator<String> freeTags, Schema parent, Map<String, String> nested) {
        Schema item =
                field.schema().type() == Schema.Type.ARRAY ? field.schema().valueSchema() : field.schema();
        String tag = ConnectData.parameters(field.schema()).get(TAG);
        return "%s %s = %s%s;\n"
                .formatted(
                        type(item, wrap, parent, nested),
                        identifier(field.name(), options),
                        tag == null ? freeTags.next() : tag,
                        meta(item));
    }

    private String type(Schema schema, boolean wrap, Schema parent, Map<String, String> nested) {
        String logical = LOGICAL.get(ConnectData.name(schema));
        if (logical != null) {
            imports.add(logical.toLowerCase(Locale.ROOT).replace('.', '/') + ".proto");
            return "." + logical;
        }
        if (schema.type() == Schema.Type.MAP) {
            String name = Pattern.compile("(?:^|_)(.)")
                            .matcher(name(schema))
                            .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT))
                    + "Entry";
            return nest(
                    name,
                    SchemaBuilder.struct().field("key", schema.keySchema()).field("value", schema.valueSchema()),
                    parent,
                    nested);
        }
        if (schema.type() == Schema.Type.STRUCT) {
            String enclosing = open.get(ConnectData.identity(schema));
            return enclosing != null ? enclosing : nest(name(schema), schema, parent, nested);
        }
        String enumeration = ConnectData.parameters(schema).get(ENUM);
        if (enumeration != null) {
            nested.put(
                    enumeration,
                    ConnectData.symbols(schema, ENUM).entrySet().stream()
                            .map(symbol -> symbol.getKey() + " = " + symbol.getValue() + ";\n")
                            .collect(Collectors.joining("", "enum " + enumeration + " {\n", "}\n")));
            return enumeration;
        }
        if (schema.isOptional() && wrap) {
            imports.add(WRAPPERS);
            return ".google.protobuf." + scalar(schema) + "Value";
        }
        return ConnectData.parameters(schema).getOrDefault(TYPE, scalar(schema).toLowerCase(Locale.ROOT));
    }

    private String nest(String wanted, Schema struct, Schema parent, Map<String, String> nested) {
        String name = parent.field(wanted) == null ? wanted : wanted + "Message";
        nested.computeIfAbsent(name + ConnectData.identity(struct), _ -> message(name, struct));
        return name;
    }

    private String meta(Schema schema) {
        Map<String, String> params = new TreeMap<>();
        if (Decimal.LOGICAL_NAME.equals(schema.name())) {
            params.put("scale", schema.parameters().get("scale"));
            Optional.ofNullable(schema.parameters().get(ConnectData.PRECISION))
                    .ifPresent(precision -> params.put("precision", precision));
        } else if (schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16) {
            params.put("connect.type", schema.type().getName());
        } else {
            return "";
        }
        imports.add("confluent/meta.proto");
        return params.entrySet().stream()
                .map(param -> "{ key: \"%s\", value: \"%s\" }".formatted(param.getKey(), param.getValue()))
                .collect(Collectors.joining(", ", " [(confluent.field_meta) = { params: [", "] }]"));
    }

    private static String scalar(Schema schema) {
        return switch (schema.type()) {
            case INT8, INT16, INT32 -> "Int32";
            case INT64 -> "Int64";
            case FLOAT32 -> "Float";
            case FLOAT64 -> "Double";
            case BOOLEAN -> "Bool";
            case STRING -> "String";
            case BYTES -> "Bytes";
            default ->
                throw new DataException("Protobuf allows a " + schema.type() + " only as a field; wrap it in a struct");
        };
    }
}
