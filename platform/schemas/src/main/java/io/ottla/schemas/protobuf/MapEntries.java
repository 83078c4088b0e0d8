package io.ottla.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;

/** A description that was sent as bytes may mark any message as a map's entry. One of another shape counts as a message. */
final class MapEntries {
    private MapEntries() {}

    /** Whether {@code map<K, V>} says all that this type does. */
    static boolean isEntry(DescriptorProto type) {
        return type.getOptions().getMapEntry()
                && type.getFieldCount() == 2
                && isSingle(type.getField(0), 1)
                && isSingle(type.getField(1), 2);
    }

    private static boolean isSingle(FieldDescriptorProto field, int number) {
        return field.getNumber() == number && field.getLabel() != FieldDescriptorProto.Label.LABEL_REPEATED;
    }
}
