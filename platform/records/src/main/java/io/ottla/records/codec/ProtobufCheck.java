package io.ottla.records.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.ottla.schemas.MalformedRecord;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.DynamicMessages;
import io.ottla.schemas.protobuf.MessageIndexes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Walks a Protobuf message, and builds nothing. The library names no field in an error, and keeps what it cannot decode in silence. */
final class ProtobufCheck {
    /** Protobuf's parsers read no deeper. */
    private static final int MAX_DEPTH = 100;

    private final CodedInputStream in;
    private final Deque<FieldDescriptor> open = new ArrayDeque<>();
    private final Map<Descriptor, List<FieldDescriptor>> required = new HashMap<>(4);

    private ProtobufCheck(ByteBuffer bytes) {
        in = CodedInputStream.newInstance(bytes);
    }

    /** As {@link PlainCodec#misfit}. {@code decided} gives the type where the indexes can name several. */
    static Optional<String> misfit(FileDescriptor file, ByteBuffer bytes, Supplier<Descriptor> decided) {
        ProtobufCheck check = new ProtobufCheck(bytes);
        try {
            List<Descriptor> types = DynamicMessages.possibleTypes(file, MessageIndexes.read(check.in));
            require(!types.isEmpty(), "the indexes behind the schema's id name no message");
            check.message(types.size() == 1 ? types.get(0) : decided.get(), 0);
            return Optional.empty();
        } catch (MalformedRecord indexes) {
            return check.unfit("the indexes behind the schema's id name no message");
        } catch (InvalidProtocolBufferException malformed) {
            return check.unfit("they are cut off or malformed, or a string is not UTF-8");
        } catch (IOException unfit) {
            return check.unfit(String.valueOf(unfit.getMessage()));
        }
    }

    private Optional<String> unfit(String why) {
        String path = open.stream().map(FieldDescriptor::getName).reduce("", UnfitData::below);
        return Optional.of("The bytes are not of the Protobuf schema: " + why + UnfitData.atField(path));
    }

    /** {@code endTag} is 0 unless the message is a group. */
    private void message(Descriptor type, int endTag) throws IOException {
        if (open.size() > MAX_DEPTH) {
            throw new UnfitData("The data nests more than " + MAX_DEPTH + " levels deep");
        }
        BitSet seen = new BitSet();
        for (int tag = in.readTag(); tag != endTag; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field != null) {
                seen.set(field.getIndex());
                field(field, WireFormat.getTagWireType(tag));
            } else {
                // An older class passes the fields of a newer version on, under its own schema.
                require(tag != 0 && in.skipField(tag), "a group does not end where it should");
            }
        }
        for (FieldDescriptor field : required.computeIfAbsent(type, ProtobufCheck::requiredOf)) {
            if (!seen.get(field.getIndex())) {
                open.addLast(field);
                throw new IOException("a required field is missing");
            }
        }
    }

    /** A map's missing value becomes an empty message, which may lack required fields. */
    private static List<FieldDescriptor> requiredOf(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> field.isRequired()
                        || (type.getOptions().getMapEntry()
                                && field.getType() == FieldDescriptor.Type.MESSAGE
                                && field.getMessageType().getFields().stream().anyMatch(FieldDescriptor::isRequired)))
                .toList();
    }

    private void field(FieldDescriptor field, int wire) throws IOException {
        open.addLast(field);
        if (wire == field.getLiteType().getWireType()) {
            value(field);
        } else {
            require(field.isPackable() && wire == WireFormat.WIRETYPE_LENGTH_DELIMITED, "a value has another type");
            int outer = in.pushLimit(in.readRawVarint32());
            while (!in.isAtEnd()) {
                value(field);
            }
            in.popLimit(outer);
        }
        open.removeLast();
    }

    private void value(FieldDescriptor field) throws IOException {
        if (field.getType() == FieldDescriptor.Type.GROUP) {
            message(field.getMessageType(), field.getNumber() << 3 | WireFormat.WIRETYPE_END_GROUP);
        } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            int outer = in.pushLimit(in.readRawVarint32());
            message(field.getMessageType(), 0);
            in.popLimit(outer);
        } else if (field.getType() == FieldDescriptor.Type.ENUM
                && field.isRequired()
                && field.legacyEnumFieldTreatedAsClosed()) {
            require(field.getEnumType().findValueByNumber(in.readEnum()) != null, "an enum has no such number");
        } else if (field.needsUtf8Check()) {
            in.readStringRequireUtf8();
        } else {
            // A tag of field 1 with this field's kind of value.
            in.skipField(1 << 3 | field.getLiteType().getWireType());
        }
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }
}
