package io.ottla.serdes.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.ottla.schemas.protobuf.MessageIndexes;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.schemas.protobuf.ProtobufSchema;
import io.ottla.serdes.RegistrySerializer;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.WriterSchemas;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.SchemaText;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Writes Protobuf messages, generated or dynamic. The whole file of a message is registered, and what it imports under the name
 * of the import. See {@link SerdeSettings}. Thread-safe once configured.
 *
 * @param <T> what is written
 */
public final class ProtobufSerializer<T extends Message> extends RegistrySerializer<T> {
    private @Nullable ProtoFileSchemas files;

    /** Kafka clients call this constructor and then {@code configure}. */
    public ProtobufSerializer() {
        super(new ProtobufLanguage());
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        super.configure(given, isKey);
        files = new ProtoFileSchemas(context().writerSchemas());
    }

    // Compiled callers link against these two signatures, in which T erases to Message.
    @Override
    public byte @Nullable [] serialize(String topic, @Nullable T message) {
        return super.serialize(topic, message);
    }

    @Override
    public byte @Nullable [] serialize(String topic, @Nullable Headers headers, @Nullable T message) {
        return super.serialize(topic, headers, message);
    }

    @Override
    protected byte[] write(String topic, @Nullable Headers headers, T message) {
        Descriptor type = message.getDescriptorForType();
        String subject = context().subject(topic, type.getFullName());
        RegisteredSchema chosen = choose(subject, type.getFile());
        // Readers resolve the indexes in the registry's text, whose messages may be in another order.
        SchemaText stored = context().registry().byId(subject, chosen.id());
        Descriptor counterpart = MessageIndexes.counterpart(
                        ((ProtobufSchema) context().parse(stored)).file(), type)
                .orElseThrow(() -> new SerializationException("schema " + chosen.id() + " has no message "
                        + type.getFullName() + "; register a version of " + subject + " that has it"));
        return context().frame(subject, chosen, headers, MessageIndexes.encode(counterpart), message.toByteArray());
    }

    private RegisteredSchema choose(String subject, FileDescriptor own) {
        WriterSchemas schemas = context().writerSchemas();
        if (schemas.writesWithOwn()) {
            return Objects.requireNonNull(files).choose(subject, own);
        }
        RegisteredSchema selected = schemas.selected(subject);
        context().checkCompatible(selected, own, () -> new ProtobufSchema(own));
        return selected;
    }
}
