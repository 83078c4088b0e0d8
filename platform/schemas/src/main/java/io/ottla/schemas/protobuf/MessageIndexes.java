package io.ottla.schemas.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.schemas.MalformedRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The path from a .proto file to a record's message type, which precedes the record's data. It is a count and that many
 * indexes, all zigzag varints. The path to the first message is a single zero.
 */
public final class MessageIndexes {
    private static final List<Integer> FIRST = List.of(0);
    private static final int MAX_DEPTH = 100;

    private MessageIndexes() {}

    /** The top-level messages of a schema. A file that only re-exports another file has that file's messages. */
    public static List<Descriptor> messages(FileDescriptor file) {
        return file.getMessageTypes().isEmpty() && file.getPublicDependencies().size() == 1
                ? messages(file.getPublicDependencies().get(0))
                : file.getMessageTypes();
    }

    /** The message of this file that has the same name within its package as the given one. */
    public static Optional<Descriptor> counterpart(FileDescriptor file, Descriptor message) {
        Descriptor outer = message.getContainingType();
        List<Descriptor> candidates = outer == null
                ? messages(file)
                : counterpart(file, outer).map(Descriptor::getNestedTypes).orElse(List.of());
        return candidates.stream()
                .filter(candidate -> candidate.getName().equals(message.getName()))
                .findFirst();
    }

    /** The encoded path to a message within its file. */
    public static byte[] encode(Descriptor message) {
        List<Integer> path = new ArrayList<>();
        for (Descriptor at = message; at != null; at = at.getContainingType()) {
            path.add(0, at.getIndex());
        }
        if (!path.equals(FIRST)) {
            path.add(0, path.size());
        }
        byte[] bytes = new byte
                [path.stream()
                        .mapToInt(CodedOutputStream::computeSInt32SizeNoTag)
                        .sum()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (int number : path) {
                out.writeSInt32NoTag(number);
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode the message indexes " + path, e);
        }
        return bytes;
    }

    /**
     * Reads a path.
     *
     * @throws MalformedRecord if it has more than 100 indexes
     */
    public static List<Integer> read(CodedInputStream in) throws IOException {
        int count = in.readSInt32();
        if (count < 0 || count > MAX_DEPTH) {
            throw new MalformedRecord("names a message that is nested " + count
                    + " deep. Its writer may have left out the message indexes that must follow the schema id");
        }
        List<Integer> path = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            path.add(in.readSInt32());
        }
        return path.isEmpty() ? FIRST : path;
    }
}
