package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ottla.schemas.Framing;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.MessageIndexes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A Protobuf message of a descriptor file. Its bytes stand alone, without a schema id or message indexes. */
public final class DescribedMessage {
    private static final int MAX_LISTED = 12;
    private static final String ADVICE = "make one with: protoc --include_imports -o FILE NAME.proto";

    private final Descriptor type;
    private final PlainProtobuf codec;
    private final byte[] indexes;

    /**
     * Finds the message.
     *
     * @param descriptors a {@code FileDescriptorSet}
     * @param name full or short; null if the set has only one message
     * @throws UnfitData if the bytes are no such set, or the name does not choose one message
     */
    public DescribedMessage(byte[] descriptors, @Nullable String name) {
        List<Descriptor> all = files(descriptors).stream()
                .flatMap(file -> file.getMessageTypes().stream())
                .flatMap(PlainProtobuf::withNested)
                .toList();
        List<Descriptor> exact =
                all.stream().filter(one -> one.getFullName().equals(name)).toList();
        List<Descriptor> own = all.stream()
                .filter(one -> !one.getFullName().startsWith("google."))
                .toList();
        List<Descriptor> found = exact.isEmpty()
                ? own.stream()
                        .filter(one -> name == null || one.getName().equals(name))
                        .toList()
                : exact;
        if (found.size() != 1) {
            throw new UnfitData((found.isEmpty() && name != null ? "it has no message " + name + "; " : "")
                    + "name one of its messages, such as "
                    + (found.isEmpty() ? own : found)
                            .stream()
                                    .map(Descriptor::getFullName)
                                    .limit(MAX_LISTED)
                                    .toList());
        }
        type = found.get(0);
        codec = new PlainProtobuf(type.getFile(), false);
        indexes = MessageIndexes.encode(type);
    }

    /** The compiler writes each file after its imports. */
    private static List<FileDescriptor> files(byte[] descriptors) {
        Map<String, FileDescriptor> files = new LinkedHashMap<>();
        try {
            for (FileDescriptorProto file :
                    FileDescriptorSet.parseFrom(descriptors).getFileList()) {
                List<FileDescriptor> imports = new ArrayList<>();
                for (String needed : file.getDependencyList()) {
                    FileDescriptor imported = files.get(needed);
                    if (imported == null) {
                        throw new UnfitData("it lacks the import " + needed + "; " + ADVICE);
                    }
                    imports.add(imported);
                }
                files.put(file.getName(), FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new)));
            }
        } catch (InvalidProtocolBufferException | DescriptorValidationException other) {
            files.clear();
        }
        if (files.isEmpty()) {
            throw new UnfitData("it is no descriptor file; " + ADVICE);
        }
        return List.copyOf(files.values());
    }

    /** The data in these bytes. Throws {@link UnfitData} unless they are of the message. */
    public PlainCodec.Data read(byte[] bytes, DecodeLimit limit) {
        return codec.read(ByteBuffer.wrap(Framing.join(indexes, bytes)), limit);
    }

    /** The bytes of this data. Throws {@link UnfitData} with the path of a field that does not fit. */
    public byte[] write(JsonNode data) {
        byte[] indexed = codec.write(new PlainCodec.Data(data, type.getFullName()));
        return Arrays.copyOfRange(indexed, indexes.length, indexed.length);
    }
}
