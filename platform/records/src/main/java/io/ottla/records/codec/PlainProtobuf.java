package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.ottla.schemas.protobuf.MessageIndexes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
        requireKnownFields(message);
        return new Data(ProtobufMeanings.show(type, mapping.json(message, limit, length)), type.getFullName());
    }

    /** The JSON mapping would drop such fields without a word. */
    private static void requireKnownFields(Object value) {
        if (value instanceof List<?> values) {
            values.forEach(PlainProtobuf::requireKnownFields);
        } else if (value instanceof DynamicMessage message) {
            Set<Integer> unknown = message.getUnknownFields().asMap().keySet();
            if (!unknown.isEmpty()) {
                throw new UnfitData("The bytes have the fields " + unknown + ", which "
                        + message.getDescriptorForType().getFullName() + " lacks");
            }
            message.getAllFields().values().forEach(PlainProtobuf::requireKnownFields);
        }
    }

    @Override
    public byte[] write(Data data) {
        String name = data.message();
        Descriptor type = name == null ? mapping.firstMessage() : named(name);
        JsonNode mapped = ProtobufMeanings.read(type, data.json());
        try {
            return mapping.encode(mapped, type);
        } catch (UnfitData unfit) {
            throw locate(type, mapped, "").orElse(unfit);
        }
    }

    private Descriptor named(String name) {
        List<Descriptor> all = MessageIndexes.messages(file).stream()
                .flatMap(PlainProtobuf::withNested)
                .toList();
        return all.stream()
                .filter(type ->
                        type.getFullName().equals(name) || type.getName().equals(name))
                .min(Comparator.comparing(type -> !type.getFullName().equals(name)))
                .orElseThrow(() -> new UnfitData("the schema has no message " + name + ", but "
                        + all.stream().map(Descriptor::getFullName).toList()));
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
        DynamicMessage message = sample(mapping.firstMessage(), 0, new SampleSize());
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
