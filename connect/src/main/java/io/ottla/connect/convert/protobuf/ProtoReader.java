package io.ottla.connect.convert.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import io.ottla.connect.convert.ReaderSchemas;
import io.ottla.connect.convert.SchemaVersions;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.protobuf.DynamicMessages;
import io.ottla.schemas.protobuf.MessageIndexes;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.schemas.protobuf.ProtobufSchema;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.WireFormat;
import io.ottla.serdes.registry.SchemaText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Reads Protobuf records as Connect data. A oneof becomes a struct with one field set. */
final class ProtoReader extends RegistryDeserializer<SchemaAndValue> {
    private final LruCache<List<Object>, Schema> schemas = new LruCache<>(1000);
    private final ReaderSchemas readerSchemas = new ReaderSchemas();

    ProtoReader() {
        super(new ProtobufLanguage());
    }

    @Override
    protected Object read(String topic, WireFormat.Framed framed) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(framed.bytes(), framed.begin(), framed.length());
        SchemaText written = context().writerSchema(topic, framed.schema());
        Message parsed = DynamicMessages.parse(
                file(written), MessageIndexes.read(in), in, () -> context().isFromLevel1(topic, framed.schema()));
        String name = parsed.getDescriptorForType().getFullName();
        SchemaText text = readerSchemas.of(context(), topic, written, () -> name);
        if (!text.equals(written)) {
            parsed = DynamicMessage.parseFrom(
                    find(file(text).getMessageTypes(), name)
                            .orElseThrow(() -> new DataException("the latest schema has no message " + name)),
                    parsed.toByteString());
        }
        Descriptor type = parsed.getDescriptorForType();
        Schema schema = schemas.get(
                List.of(topic, type),
                _ -> SchemaVersions.add(
                        new FromProto(Options.of(context().settings().originals())).root(type),
                        context(),
                        topic,
                        text));
        return new SchemaAndValue(schema, value(schema, parsed));
    }

    private FileDescriptor file(SchemaText text) {
        return ((ProtobufSchema) context().parse(text)).file();
    }

    private static Optional<Descriptor> find(List<Descriptor> types, String name) {
        return types.stream()
                .flatMap(type ->
                        type.getFullName().equals(name) ? Stream.of(type) : find(type.getNestedTypes(), name).stream())
                .findFirst();
    }

    private static Object value(Schema schema, Object datum) {
        if (datum instanceof List<?> items) {
            if (schema.type() == Schema.Type.ARRAY) {
                return items.stream()
                        .map(item -> value(schema.valueSchema(), item))
                        .toList();
            }
            Map<Object, Object> map = new LinkedHashMap<>();
            items.forEach(entry -> map.put(
                    value(schema.keySchema(), part((Message) entry, 0)),
                    value(schema.valueSchema(), part((Message) entry, 1))));
            return map;
        }
        if (datum instanceof Message message) {
            return switch (ConnectData.name(schema)) {
                case Decimal.LOGICAL_NAME -> {
                    ByteString digits = (ByteString) part(message, 0);
                    yield new BigDecimal(
                            digits.isEmpty() ? BigInteger.ZERO : new BigInteger(digits.toByteArray()),
                            number(message, 2));
                }
                case Date.LOGICAL_NAME ->
                    ConnectData.logical(
                            schema,
                            LocalDate.of(number(message, 0), number(message, 1), number(message, 2))
                                    .toEpochDay());
                case Time.LOGICAL_NAME ->
                    ConnectData.logical(
                            schema,
                            (number(message, 0) * 3600 + number(message, 1) * 60 + number(message, 2)) * 1000
                                    + number(message, 3) / 1_000_000);
                case Timestamp.LOGICAL_NAME ->
                    ConnectData.logical(schema, (Long) part(message, 0) * 1000 + number(message, 1) / 1_000_000);
                default ->
                    schema.type() == Schema.Type.STRUCT ? struct(schema, message) : value(schema, part(message, 0));
            };
        }
        if (datum instanceof EnumValueDescriptor symbol) {
            return schema.type() == Schema.Type.INT32 ? symbol.getNumber() : symbol.getName();
        }
        if (datum instanceof Integer unsigned && schema.type() == Schema.Type.INT64) {
            return Integer.toUnsignedLong(unsigned);
        }
        return datum instanceof ByteString bytes ? bytes.toByteArray() : ConnectData.logical(schema, datum);
    }

    private static Struct struct(Schema schema, Message message) {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            FieldDescriptor source = message.getDescriptorForType().findFieldByName(field.name());
            if (source == null) {
                Struct union = struct(field.schema(), message);
                ConnectData.branch(union).ifPresent(set -> struct.put(field, union));
            } else if (!source.hasPresence() || message.hasField(source)) {
                struct.put(field, value(field.schema(), message.getField(source)));
            }
        }
        return struct;
    }

    private static Object part(Message message, int index) {
        return message.getField(message.getDescriptorForType().getFields().get(index));
    }

    private static int number(Message message, int index) {
        return (Integer) part(message, index);
    }
}
