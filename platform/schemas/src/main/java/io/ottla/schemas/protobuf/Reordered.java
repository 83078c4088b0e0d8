package io.ottla.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Texts in which two files are equal although another registry has stored their declarations in another order. */
final class Reordered {
    /** Records count messages, a field names its oneof by position, and the parts of an option's name are a path. */
    private static final Set<String> ORDERED = Set.of("message_type", "nested_type", "oneof_decl", "name", "field");

    private Reordered() {}

    /** Confluent's registry writes a message's oneofs behind its other fields. */
    static String withOneofsLast(FileDescriptorProto file) {
        FileDescriptorProto.Builder result = file.toBuilder();
        result.getMessageTypeBuilderList().forEach(Reordered::moveOneofsLast);
        return print(result);
    }

    /** Everything is sorted whose order means nothing. The fields must be sorted already. */
    static String sorted(FileDescriptorProto file) {
        FileDescriptorProto.Builder result = file.toBuilder();
        for (int index : file.getPublicDependencyList()) {
            result.setDependency(index, "public " + file.getDependency(index));
        }
        sort(result.clearPublicDependency().clearWeakDependency());
        return print(result);
    }

    private static void moveOneofsLast(DescriptorProto.Builder message) {
        List<FieldDescriptorProto> fields = message.getFieldList().stream()
                .sorted(Comparator.comparing(field -> field.hasOneofIndex() && !field.getProto3Optional()))
                .toList();
        message.clearField().addAllField(fields).getNestedTypeBuilderList().forEach(Reordered::moveOneofsLast);
    }

    private static void sort(Message.Builder description) {
        if (description instanceof UninterpretedOption.NamePart.Builder part) {
            // Confluent's registry names a custom option with its package.
            part.setNamePart(part.getNamePart().substring(part.getNamePart().lastIndexOf('.') + 1));
        }
        for (FieldDescriptor field : description.getAllFields().keySet()) {
            boolean nests = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (!field.isRepeated()) {
                if (nests) {
                    sort(description.getFieldBuilder(field));
                }
                continue;
            }
            for (int index = 0; nests && index < description.getRepeatedFieldCount(field); index++) {
                sort(description.getRepeatedFieldBuilder(field, index));
            }
            if (!ORDERED.contains(field.getName())) {
                List<Object> values = new ArrayList<>((List<?>) description.getField(field));
                values.sort(Comparator.comparing(Object::toString));
                description.setField(field, values);
            }
        }
    }

    /** A method with empty braces is one without. */
    private static String print(FileDescriptorProto.Builder file) {
        file.getServiceBuilderList().stream()
                .flatMap(service -> service.getMethodBuilderList().stream())
                .filter(method -> method.getOptions().equals(MethodOptions.getDefaultInstance()))
                .forEach(method -> method.clearOptions());
        return ProtoPrinter.print(file.build());
    }
}
