package io.ottla.serdes.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.ottla.schemas.protobuf.DynamicMessages;
import io.ottla.schemas.protobuf.MessageIndexes;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.schemas.protobuf.ProtobufSchema;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.WireFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Reads Protobuf messages into the class that {@code specific.protobuf.value.type} or {@code specific.protobuf.key.type} names;
 * without one, into dynamic messages of the registered schema. See {@link SerdeSettings}. Thread-safe once configured.
 *
 * @param <T> what is read
 */
public final class ProtobufDeserializer<T extends Message> extends RegistryDeserializer<T> {
    private Optional<Parser<? extends Message>> parser = Optional.empty();

    /** Kafka clients call this constructor and then {@code configure}. */
    public ProtobufDeserializer() {
        super(new ProtobufLanguage());
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        super.configure(given, isKey);
        String setting = isKey ? SerdeSettings.PROTOBUF_KEY_TYPE : SerdeSettings.PROTOBUF_VALUE_TYPE;
        parser = Optional.<Class<?>>ofNullable(context().settings().getClass(setting))
                .map(type -> parserOf(setting, type));
    }

    // Compiled callers link against these two signatures, in which T erases to Message.
    @Override
    public @Nullable T deserialize(String topic, byte @Nullable [] bytes) {
        return super.deserialize(topic, bytes);
    }

    @Override
    public @Nullable T deserialize(String topic, @Nullable Headers headers, byte @Nullable [] bytes) {
        return super.deserialize(topic, headers, bytes);
    }

    @Override
    protected Object read(String topic, WireFormat.Framed framed) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(framed.bytes(), framed.begin(), framed.length());
        List<Integer> path = MessageIndexes.read(in);
        if (parser.isPresent()) {
            return parser.get().parseFrom(in);
        }
        ProtobufSchema schema = (ProtobufSchema) context().parse(context().writerSchema(topic, framed.schema()));
        return DynamicMessages.parse(schema.file(), path, in, () -> context().isFromLevel1(topic, framed.schema()));
    }

    private static Parser<? extends Message> parserOf(String setting, Class<?> type) {
        try {
            Message instance = (Message) type.getMethod("getDefaultInstance").invoke(null);
            return instance.getParserForType();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new ConfigException(setting, type.getName(), "is no generated message class");
        }
    }
}
