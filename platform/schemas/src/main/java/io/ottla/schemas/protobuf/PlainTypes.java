package io.ottla.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.HashMap;
import java.util.Map;

/** Relinks a file so that fields of a well-known type use a renamed copy, which has no special JSON form. */
public final class PlainTypes {
    private static final String PACKAGE = "google.protobuf";
    private static final String SUFFIX = "Fields";

    private final String name;
    private final Map<String, FileDescriptor> relinked = new HashMap<>();

    private PlainTypes(String name) {
        this.name = name;
    }

    /** A file with the same binary format, in which the type with this simple name is an ordinary message. */
    public static FileDescriptor replace(FileDescriptor file, String name) {
        return new PlainTypes(name).relink(file);
    }

    private FileDescriptor relink(FileDescriptor file) {
        boolean importsChanged = false;
        for (FileDescriptor imported : file.getDependencies()) {
            if (!relinked.containsKey(imported.getName())) {
                relinked.put(imported.getName(), relink(imported));
            }
            importsChanged |= !imported.equals(relinked.get(imported.getName()));
        }
        Descriptor declared = file.getPackage().equals(PACKAGE) ? file.findMessageTypeByName(name) : null;
        if (declared == null && !importsChanged) {
            return file;
        }
        FileDescriptorProto.Builder result = ProtoLinker.fullyNamed(file).toBuilder();
        if (declared != null) {
            result.addMessageType(declared.toProto().toBuilder().setName(name + SUFFIX));
        }
        result.getMessageTypeBuilderList().forEach(this::retype);
        return ProtoLinker.link(result.build(), relinked);
    }

    private void retype(DescriptorProto.Builder message) {
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getTypeName().equals("." + PACKAGE + "." + name)) {
                field.setTypeName(field.getTypeName() + SUFFIX);
            }
        }
        message.getNestedTypeBuilderList().forEach(this::retype);
    }
}
