package io.ottla.connect.convert.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import io.ottla.connect.convert.RegistryConverter;
import io.ottla.serdes.protobuf.ProtobufSerializer;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.jspecify.annotations.Nullable;

/** Stands in for {@code io.confluent.connect.protobuf.ProtobufConverter}. */
public final class ProtobufConverter extends RegistryConverter<Descriptor, Message> {
    /** The worker calls {@code configure} next. */
    public ProtobufConverter() {
        super(new ProtobufSerializer<>(), new ProtoReader());
    }

    @Override
    protected Descriptor translate(Schema schema, Options options) {
        return new ProtoText(options).descriptor(schema);
    }

    @Override
    protected Message encode(Schema schema, Descriptor type, Object value, Options options) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        if (value instanceof Struct struct) {
            ConnectData.requireFields(schema, struct);
            setFields(message, struct, options);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            set(message, "key", schema.keySchema(), entry.getKey(), options);
            set(message, "value", schema.valueSchema(), entry.getValue(), options);
        } else {
            List<Object> parts =
                    FromProto.isWrapper(type) ? List.of(scalar(schema, value)) : logicalParts(schema, value);
            for (int index = 0; index < parts.size(); index++) {
                message.setField(type.getFields().get(index), parts.get(index));
            }
        }
        return message.build();
    }

    private void setFields(Message.Builder message, Struct struct, Options options) {
        for (Field field : struct.schema().fields()) {
            Object value = options.value(struct, field);
            if (value instanceof Struct oneof && ProtoText.isOneof(field.schema())) {
                setFields(message, oneof, options);
            } else if (value != null) {
                set(message, ProtoText.identifier(field.name(), options), field.schema(), value, options);
            }
        }
    }

    private Object single(FieldDescriptor field, Schema schema, Object value, Options options) {
        return switch (field.getJavaType()) {
            case MESSAGE -> encode(schema, field.getMessageType(), value, options);
            case ENUM ->
                value instanceof Integer number
                        ? field.getEnumType().findValueByNumberCreatingIfUnknown(number)
                        : requireNonNull(
                                field.getEnumType().findValueByName(value.toString()),
                                () -> field.getEnumType().getName() + " has no symbol " + value);
            case INT -> ((Number) value).intValue();
            default -> scalar(schema, value);
        };
    }

    private void set(Message.Builder message, String name, Schema schema, @Nullable Object value, Options options) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        if (value instanceof List<?> items) {
            items.forEach(item -> message.addRepeatedField(
                    field,
                    single(
                            field,
                            schema.valueSchema(),
                            requireNonNull(item, "a Protobuf list cannot hold null"),
                            options)));
        } else if (value instanceof Map<?, ?> map) {
            map.entrySet().forEach(entry -> message.addRepeatedField(field, single(field, schema, entry, options)));
        } else if (value != null) {
            message.setField(field, single(field, schema, value, options));
        }
    }

    private static Object scalar(Schema schema, Object value) {
        Object physical = ConnectData.physical(schema, value);
        if (physical instanceof Byte || physical instanceof Short) {
            return ((Number) physical).intValue();
        }
        return physical instanceof byte[] bytes ? ByteString.copyFrom(bytes) : physical;
    }

    private static List<Object> logicalParts(Schema schema, Object value) {
        if (value instanceof BigDecimal decimal) {
            return List.of(scalar(schema, value), decimal.precision(), decimal.scale());
        }
        long number = ((Number) scalar(schema, value)).longValue();
        if (Date.LOGICAL_NAME.equals(schema.name())) {
            LocalDate day = LocalDate.ofEpochDay(number);
            return List.of(day.getYear(), day.getMonthValue(), day.getDayOfMonth());
        }
        long seconds = Math.floorDiv(number, 1000);
        int nanos = Math.floorMod(number, 1000) * 1_000_000;
        return Time.LOGICAL_NAME.equals(schema.name())
                ? List.of((int) (seconds / 3600), (int) (seconds / 60 % 60), (int) (seconds % 60), nanos)
                : List.of(seconds, nanos);
    }
}
