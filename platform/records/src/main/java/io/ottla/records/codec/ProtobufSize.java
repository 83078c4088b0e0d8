package io.ottla.records.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import io.ottla.schemas.SchemaLanguage;
import io.ottla.schemas.UnfitData;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the messages in Protobuf's bytes before the library builds them: two bytes can be one with a thousand fields (safety rule X1). */
final class ProtobufSize {
    private static final int MESSAGE = 160;
    private static final int DECLARED_FIELD = 8;

    /** A field or an enum's number that the schema lacks. */
    private static final int UNKNOWN = 256;

    private final DecodedSize size;

    ProtobufSize(DecodedSize size) {
        this.size = size;
    }

    /** Counts a message as far as it is well-formed. */
    void take(Descriptor type, CodedInputStream in) {
        try {
            take(type, in, 0);
        } catch (IOException malformed) {
            // The library stops at the same place, and says why.
            return;
        }
    }

    /** {@code type} is null for a group that the schema lacks. */
    private void take(@Nullable Descriptor type, CodedInputStream in, int depth) throws IOException {
        requireShallow(depth);
        size.take(MESSAGE
                + (type == null ? 0 : (long) DECLARED_FIELD * type.getFields().size()));
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wire = WireFormat.getTagWireType(tag);
            if (wire == WireFormat.WIRETYPE_END_GROUP) {
                return;
            }
            FieldDescriptor field = type == null ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null && wire == field.getLiteType().getWireType()) {
                size.take(DecodedSize.MEMBER);
                takeValue(field, in, depth);
            } else if (field != null && field.isPackable() && wire == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                while (!in.isAtEnd()) {
                    takeValue(field, in, depth);
                }
                in.popLimit(outer);
            } else {
                size.take(UNKNOWN);
                if (wire == WireFormat.WIRETYPE_START_GROUP) {
                    take(null, in, depth + 1);
                } else {
                    in.skipField(tag);
                }
            }
        }
    }

    private void takeValue(FieldDescriptor field, CodedInputStream in, int depth) throws IOException {
        switch (field.getType()) {
            case GROUP -> take(field.getMessageType(), in, depth + 1);
            case MESSAGE -> {
                int outer = in.pushLimit(in.readRawVarint32());
                take(field.getMessageType(), in, depth + 1);
                in.popLimit(outer);
            }
            case ENUM ->
                size.take(field.getEnumType().findValueByNumber(in.readEnum()) == null ? UNKNOWN : DecodedSize.SCALAR);
            default -> {
                size.take(DecodedSize.SCALAR);
                // A tag of field 1 with this field's kind of value.
                in.skipField(1 << 3 | field.getLiteType().getWireType());
            }
        }
    }

    /** Counts the messages that the Anys in a value hold as bytes. The JSON mapping builds them too. */
    void takePacked(Object value, JsonFormat.TypeRegistry types, int depth) throws IOException {
        requireShallow(depth);
        if (value instanceof List<?> values) {
            for (Object item : values) {
                takePacked(item, types, depth);
            }
        } else if (value instanceof DynamicMessage message) {
            for (Object field : message.getAllFields().values()) {
                takePacked(field, types, depth + 1);
            }
            Descriptor type = message.getDescriptorForType();
            if (type.getFullName().equals("google.protobuf.Any")
                    && field(message, "type_url") instanceof String url
                    && field(message, "value") instanceof ByteString bytes) {
                Descriptor packed = types.find(url.substring(url.lastIndexOf('/') + 1));
                if (packed != null) {
                    size.take(bytes.size());
                    take(packed, bytes.newCodedInput());
                    takePacked(
                            DynamicMessage.newBuilder(packed).mergeFrom(bytes).buildPartial(), types, depth + 1);
                }
            }
        }
    }

    private static @Nullable Object field(DynamicMessage message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return field == null ? null : message.getField(field);
    }

    private static void requireShallow(int depth) {
        if (depth > SchemaLanguage.DEPTH_LIMIT) {
            throw new UnfitData("The data nests more than " + SchemaLanguage.DEPTH_LIMIT + " levels deep");
        }
    }
}
