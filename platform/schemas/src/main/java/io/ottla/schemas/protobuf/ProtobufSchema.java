package io.ottla.schemas.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.schemas.Incompatibility;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.TagChange;
import io.ottla.schemas.Tagged;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;

/** A .proto file, linked with its imports. */
public final class ProtobufSchema implements ParsedSchema {
    private final FileDescriptor file;

    /** Wraps a linked file. */
    public ProtobufSchema(FileDescriptor file) {
        this.file = file;
    }

    /** The file as Protobuf's library describes it. */
    public FileDescriptor file() {
        return file;
    }

    /** The paths that the file imports directly. */
    public List<String> imports() {
        return file.toProto().getDependencyList();
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String canonicalText() {
        return ProtoPrinter.print(file.toProto());
    }

    /** Types named in full, fields in the order of their numbers; messages keep theirs, because records count them. */
    @Override
    public String normalizedText() {
        return ProtoPrinter.print(normalized());
    }

    @Override
    public String identity() {
        return Reordered.withOneofsLast(file.toProto());
    }

    @Override
    public String normalizedIdentity() {
        return Reordered.sorted(normalized());
    }

    private FileDescriptorProto normalized() {
        FileDescriptorProto.Builder result = ProtoLinker.fullyNamed(file).toBuilder();
        result.getMessageTypeBuilderList().forEach(ProtobufSchema::sortFields);
        result.getMessageTypeBuilderList().forEach(ProtobufSchema::moveMapEntriesLast);
        return result.build();
    }

    @Override
    public List<String> topLevelFields() {
        return file.getMessageTypes().stream()
                .flatMap(message -> message.getFields().stream())
                .map(FieldDescriptor::getName)
                .toList();
    }

    /**
     * {@code serialized} is the base64 of a FileDescriptorProto. {@code ignore_extensions} is the text without extensions.
     * Both leave out custom options other than Confluent's, which hold tags.
     */
    @Override
    public String formatted(String format) {
        return switch (format) {
            case "serialized" ->
                Base64.getEncoder()
                        .encodeToString(withoutCustomOptions(ProtoLinker.fullyNamed(file))
                                .build()
                                .toByteArray());
            case "ignore_extensions" -> {
                FileDescriptorProto.Builder result =
                        withoutCustomOptions(file.toProto()).clearExtension();
                result.getMessageTypeBuilderList().forEach(ProtobufSchema::removeExtensions);
                MetaOptions.decode(result);
                yield ProtoPrinter.print(result.build());
            }
            default -> canonicalText();
        };
    }

    @Override
    public List<Tagged> tagged() {
        return TagChange.found(ProtoPlaces.of(file.toProto().toBuilder()));
    }

    @Override
    public String retagged(TagChange change) {
        FileDescriptorProto.Builder result = file.toProto().toBuilder();
        change.carryOut(ProtoPlaces.of(result));
        return ProtoPrinter.print(result.build());
    }

    @Override
    public List<Incompatibility> whyItCannotRead(ParsedSchema writer) {
        return FileRules.whyItCannotRead(file, ((ProtobufSchema) writer).file);
    }

    private static void sortFields(DescriptorProto.Builder message) {
        List<FieldDescriptorProto> fields = message.getFieldList().stream()
                .sorted(Comparator.comparingInt(FieldDescriptorProto::getNumber))
                .toList();
        message.clearField().addAllField(fields);
        message.getNestedTypeBuilderList().forEach(ProtobufSchema::sortFields);
    }

    private static FileDescriptorProto.Builder withoutCustomOptions(FileDescriptorProto file) {
        FileDescriptorProto.Builder result = file.toBuilder();
        MetaOptions.encode(result);
        CustomOptions.remove(result);
        return result;
    }

    private static void removeExtensions(DescriptorProto.Builder message) {
        message.clearExtension()
                .clearExtensionRange()
                .getNestedTypeBuilderList()
                .forEach(ProtobufSchema::removeExtensions);
    }

    private static void moveMapEntriesLast(DescriptorProto.Builder message) {
        List<DescriptorProto> types = message.getNestedTypeList().stream()
                .sorted(Comparator.comparing(type -> type.getOptions().getMapEntry()))
                .toList();
        message.clearNestedType()
                .addAllNestedType(types)
                .getNestedTypeBuilderList()
                .forEach(ProtobufSchema::moveMapEntriesLast);
    }
}
