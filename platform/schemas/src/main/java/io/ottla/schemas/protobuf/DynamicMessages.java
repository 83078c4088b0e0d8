package io.ottla.schemas.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.ottla.schemas.MalformedRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decodes a record as the message type that its indexes name. Indexes count the messages that the schema's text declares.
 * At {@code ottla.version} 1 writers may also have counted map entry types, whose positions the text does not keep.
 */
public final class DynamicMessages {
    private DynamicMessages() {}

    /**
     * Decodes the data that follows the indexes. If they can name several types, the data must fit exactly one.
     *
     * @param fromLevel1 whether the schema was registered at {@code ottla.version} 1
     * @throws MalformedRecord if the type is missing or ambiguous
     */
    public static DynamicMessage parse(
            FileDescriptor file, List<Integer> path, CodedInputStream in, BooleanSupplier fromLevel1)
            throws IOException {
        List<Descriptor> possible = possibleTypes(file, path);
        if (possible.isEmpty()) {
            throw new MalformedRecord(
                    "has the message indexes " + path
                            + ", and its schema has no such message. Its writer may have left out the"
                            + " indexes that must follow the schema id, as KafkaJS's registry client does; read the record as bytes, and give the writer another serializer");
        }
        if (possible.size() == 1) {
            return DynamicMessage.parseFrom(possible.get(0), in);
        }
        List<Descriptor> declared = resolve(MessageIndexes.messages(file), path, false);
        return declared.isEmpty() || fromLevel1.getAsBoolean()
                ? onlyFit(possible, UnknownFieldSet.parseFrom(in).toByteArray())
                : DynamicMessage.parseFrom(declared.get(0), in);
    }

    /** The types as which {@link #parse} may read the data. */
    public static List<Descriptor> possibleTypes(FileDescriptor file, List<Integer> path) {
        return resolve(MessageIndexes.messages(file), path, true);
    }

    private static List<Descriptor> resolve(List<Descriptor> types, List<Integer> path, boolean countInlineMaps) {
        int declared = types.size();
        while (declared > 0 && types.get(declared - 1).getOptions().getMapEntry()) {
            declared--;
        }
        int index = path.get(0);
        int lowest = Math.max(index, 0) - (countInlineMaps ? types.size() - declared : 0);
        List<Descriptor> found = new ArrayList<>();
        for (int at = Math.max(lowest, 0); at <= index && at < declared; at++) {
            Descriptor type = types.get(at);
            if (path.size() > 1) {
                found.addAll(resolve(type.getNestedTypes(), path.subList(1, path.size()), countInlineMaps));
            } else if (!type.getOptions().getMapEntry()) {
                found.add(type);
            }
        }
        return found;
    }

    private static DynamicMessage onlyFit(List<Descriptor> types, byte[] data) {
        List<DynamicMessage> fitting =
                types.stream().flatMap(type -> fit(type, data).stream()).toList();
        if (fitting.size() != 1) {
            throw new MalformedRecord("may be any of "
                    + types.stream().map(Descriptor::getFullName).toList()
                    + ", because its writer may have counted map entries; read it with a generated class or as binary");
        }
        return fitting.get(0);
    }

    private static Optional<DynamicMessage> fit(Descriptor type, byte[] data) {
        try {
            return Optional.of(DynamicMessage.parseFrom(type, data))
                    .filter(message -> message.getUnknownFields().asMap().isEmpty());
        } catch (InvalidProtocolBufferException otherType) {
            return Optional.empty();
        }
    }
}
