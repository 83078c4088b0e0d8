package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.MessageIndexes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Protobuf's JSON mapping, with Confluent's decimals as numbers and Google's dates as text. */
final class PlainProtobuf implements PlainCodec {
    private static final int SAMPLE_DEPTH = 4;

    private final FileDescriptor file;
    private final ProtobufCodec mapping;

    PlainProtobuf(FileDescriptor file, boolean fromLevel1) {
        this.file = file;
        mapping = new ProtobufCodec(file, fromLevel1);
    }

    @Override
    public Data read(ByteBuffer bytes, DecodeLimit limit) {
        int length = bytes.remaining();
        DynamicMessage message = mapping.parse(bytes, limit);
        Descriptor type = message.getDescriptorForType();
        return new Data(
                ProtobufMeanings.show(type, mapping.json(message, limit, length)),
                type.getFullName(),
                Set.of(),
                unknownFields(message).orElse(null));
    }

    /** The JSON mapping drops such fields without a word. */
    private static Optional<String> unknownFields(Object value) {
        if (value instanceof DynamicMessage message
                && !message.getUnknownFields().isEmpty()) {
            return Optional.of("The bytes also have the fields "
                    + message.getUnknownFields().asMap().keySet() + ", which "
                    + message.getDescriptorForType().getFullName() + " lacks or has with another type");
        }
        Collection<?> inner = value instanceof DynamicMessage message
                ? message.getAllFields().values()
                : value instanceof List<?> items ? items : List.of();
        for (Object one : inner) {
            Optional<String> found = unknownFields(one);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public byte[] write(Data data) {
        String name = data.message();
        Descriptor type = name == null ? mapping.firstMessage() : named(name);
        return encode(ProtobufMeanings.read(type, data.json()), type);
    }

    @Override
    public byte[] decode(ByteBuffer bytes, DecodeLimit limit) {
        return mapping.decode(bytes, limit);
    }

    @Override
    public byte[] encode(JsonNode data, boolean strict) {
        return encode(data, mapping.firstMessage());
    }

    private byte[] encode(JsonNode mapped, Descriptor type) {
        try {
            return mapping.encode(mapped, type);
        } catch (UnfitData unfit) {
            throw locate(type, mapped, "").orElse(unfit);
        }
    }

    @Override
    public Optional<String> misfit(ByteBuffer bytes, DecodeLimit limit, boolean formats) {
        return ProtobufCheck.misfit(
                file, bytes, () -> mapping.parse(bytes, limit).getDescriptorForType());
    }

    @Override
    public Optional<String> recordName() {
        return messages().stream().findFirst();
    }

    @Override
    public List<String> messages() {
        return types().map(Descriptor::getFullName).toList();
    }

    private Stream<Descriptor> types() {
        return MessageIndexes.messages(file).stream().flatMap(PlainProtobuf::withNested);
    }

    private Descriptor named(String name) {
        return types().filter(type ->
                        type.getFullName().equals(name) || type.getName().equals(name))
                .min(Comparator.comparing(type -> !type.getFullName().equals(name)))
                .orElseThrow(() -> new UnfitData("the schema has no message " + name + ", but " + messages()));
    }

    static Stream<Descriptor> withNested(Descriptor type) {
        return type.getOptions().getMapEntry()
                ? Stream.empty()
                : Stream.concat(Stream.of(type), type.getNestedTypes().stream().flatMap(PlainProtobuf::withNested));
    }

    /** The library's messages do not name the field, so each field is tried alone. */
    private Optional<UnfitData> locate(Descriptor type, JsonNode object, String path) {
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            String place = UnfitData.below(path, member.getKey());
            FieldDescriptor field = ProtobufMeanings.field(type, member.getKey());
            if (field == null) {
                return Optional.of(UnfitData.at(place, "is not in " + type.getFullName()));
            }
            Optional<String> mistake =
                    mapping.mistake(JsonData.NODES.objectNode().set(member.getKey(), member.getValue()), type);
            if (mistake.isPresent()) {
                return locateWithin(field, member.getValue(), place)
                        .or(() -> mistake.map(why -> UnfitData.at(place, "does not fit: " + why)));
            }
        }
        return Optional.empty();
    }

    private Optional<UnfitData> locateWithin(FieldDescriptor field, JsonNode value, String path) {
        List<UnfitData> found = new ArrayList<>();
        ProtobufMeanings.eachMessage(field, value, path, (type, message, place) -> {
            if (found.isEmpty()) {
                locate(type, message, place).ifPresent(found::add);
            }
            return message;
        });
        return found.stream().findFirst();
    }

    @Override
    public JsonNode sample() {
        return sample(mapping.firstMessage().getFullName());
    }

    @Override
    public JsonNode sample(String name) {
        DynamicMessage message = sample(named(name), 0, new SampleSize());
        return ProtobufMeanings.show(message.getDescriptorForType(), mapping.json(message, DecodeLimit.OF_NODE, 0));
    }

    private static DynamicMessage sample(Descriptor type, int depth, SampleSize size) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        // The JSON mapping shows the fields of a message also where they are not set.
        type.getFields().forEach(field -> size.takes(field.getJsonName().length() + defaultChars(field)));
        for (FieldDescriptor field : type.getFields()) {
            boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            boolean chosen = field.getContainingOneof() != null && message.hasOneof(field.getContainingOneof());
            if (!field.isRepeated() && !chosen && (!nested || (depth < SAMPLE_DEPTH && size.hasRoom()))) {
                message.setField(
                        field, nested ? sample(field.getMessageType(), depth + 1, size) : field.getDefaultValue());
            }
        }
        return message.buildPartial();
    }

    private static int defaultChars(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.ENUM
                ? field.getDefaultValue().toString().length()
                : field.toProto().getDefaultValue().length();
    }
}
