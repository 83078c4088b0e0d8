package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import io.ottla.schemas.Framing;
import io.ottla.schemas.MalformedRecord;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.DynamicMessages;
import io.ottla.schemas.protobuf.MessageIndexes;
import io.ottla.schemas.protobuf.PlainTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between Protobuf's JSON mapping and a message behind its indexes. */
final class ProtobufCodec {
    private final FileDescriptor file;
    private final FileDescriptor plainAny;
    private final List<FileDescriptor> acceptedForms;
    private final boolean fromLevel1;
    private final Optional<Descriptor> first;
    private final JsonFormat.TypeRegistry types;
    private final JsonFormat.Parser parser;
    private final JsonFormat.Printer printer;

    /** {@code fromLevel1} says whether the schema was registered at {@code ottla.version} 1. */
    ProtobufCodec(FileDescriptor file, boolean fromLevel1) {
        this.fromLevel1 = fromLevel1;
        this.file = file;
        this.plainAny = PlainTypes.replace(file, "Any");
        this.acceptedForms = Stream.of(file, plainAny, PlainTypes.replace(plainAny, "FieldMask"))
                .distinct()
                .toList();
        this.first = MessageIndexes.messages(file).stream().findFirst();
        // An Any may hold the messages of the file and of its imports.
        this.types = JsonFormat.TypeRegistry.newBuilder()
                .add(MessageIndexes.messages(file))
                .build();
        this.parser = JsonFormat.parser().usingTypeRegistry(types);
        this.printer = JsonFormat.printer()
                .usingTypeRegistry(types)
                .alwaysPrintFieldsWithNoPresence()
                .omittingInsignificantWhitespace();
    }

    Descriptor firstMessage() {
        return first.orElseThrow(() -> new UnfitData("The .proto file has no message"));
    }

    /** Why the JSON mapping of a message does not take the data. */
    Optional<String> mistake(JsonNode data, Descriptor type) {
        try {
            parser.merge(JsonData.text(data), DynamicMessage.newBuilder(type));
            return Optional.empty();
        } catch (InvalidProtocolBufferException | UninitializedMessageException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    byte[] encode(JsonNode data, Descriptor type) {
        List<String> problems = new ArrayList<>();
        for (FileDescriptor form : acceptedForms) {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(
                    MessageIndexes.counterpart(form, type).orElseThrow());
            try {
                parser.merge(JsonData.text(data), message);
                return Framing.join(MessageIndexes.encode(type), message.build().toByteArray());
            } catch (IOException | UninitializedMessageException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        throw new UnfitData("The data does not fit " + type.getFullName() + ": " + problems.get(0));
    }

    byte[] decode(ByteBuffer bytes, DecodeLimit limit) {
        int length = bytes.remaining();
        return JsonData.compact(print(parse(bytes, limit), limit, length)).orElseThrow(ProtobufCodec::notJson);
    }

    private static UnfitData notJson() {
        return new UnfitData("The data cannot be represented as JSON");
    }

    DynamicMessage parse(ByteBuffer bytes, DecodeLimit limit) {
        ProtobufSize size = new ProtobufSize(limit.sizeFor(bytes.remaining()));
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            List<Integer> path = MessageIndexes.read(in);
            int indexBytes = in.getTotalBytesRead();
            for (Descriptor type : DynamicMessages.possibleTypes(file, path)) {
                size.take(type, CodedInputStream.newInstance(bytes.slice().position(indexBytes)));
            }
            DynamicMessage message = DynamicMessages.parse(file, path, in, () -> fromLevel1);
            if (types.find("google.protobuf.Any") != null) {
                size.takePacked(message, types, 0);
            }
            return message;
        } catch (MalformedRecord e) {
            throw new UnfitData("The record " + e.getMessage());
        } catch (IOException | IllegalArgumentException e) {
            throw notAMessage(e);
        }
    }

    /** The tree of a message that had so many bytes. */
    JsonNode json(DynamicMessage message, DecodeLimit limit, int length) {
        byte[] text = print(message, limit, length);
        limit.requireTreeFits(text);
        return JsonData.parse(text).orElseThrow(ProtobufCodec::notJson);
    }

    private static UnfitData notAMessage(Exception cause) {
        return new UnfitData("The bytes are not a message of the .proto file: " + cause.getMessage());
    }

    /** If an Any holds a type that the file lacks, each Any is printed as its type URL and bytes. */
    private byte[] print(DynamicMessage message, DecodeLimit limit, int length) {
        try {
            try {
                return print(message, limit.sizeFor(length));
            } catch (InvalidProtocolBufferException unknownType) {
                Descriptor plain = MessageIndexes.counterpart(plainAny, message.getDescriptorForType())
                        .orElseThrow();
                return print(DynamicMessage.parseFrom(plain, message.toByteString()), limit.sizeFor(length));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw notAMessage(e);
        }
    }

    private byte[] print(DynamicMessage message, DecodedSize size) throws IOException {
        StringBuilder text = new StringBuilder();
        printer.appendTo(message, size.writingTo(text));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
