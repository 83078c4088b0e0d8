package io.ottla.serdes.protobuf;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.protobuf.KnownFiles;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.WriterSchemas;
import io.ottla.serdes.registry.Contexts;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaReference;
import io.ottla.serdes.registry.SchemaText;
import java.util.ArrayList;
import java.util.List;

/** Turns compiled files into schemas. Each import is registered first, under its path as the subject. Thread-safe. */
final class ProtoFileSchemas {
    private static final int CACHED_FILES = 1_000;

    private final WriterSchemas schemas;
    private final LruCache<List<Object>, SchemaText> texts = new LruCache<>(CACHED_FILES);

    ProtoFileSchemas(WriterSchemas schemas) {
        this.schemas = schemas;
    }

    /** Registers or looks up a file. */
    RegisteredSchema choose(String subject, FileDescriptor file) {
        return schemas.choose(subject, text(Contexts.of(subject), file));
    }

    private SchemaText text(String context, FileDescriptor file) {
        return texts.get(List.of(context, file), _ -> withReferences(context, file));
    }

    private SchemaText withReferences(String context, FileDescriptor file) {
        List<SchemaReference> references = new ArrayList<>();
        for (FileDescriptor imported : file.getDependencies()) {
            String path = imported.getName();
            if (KnownFiles.find(path).isEmpty()) {
                String subject = Contexts.qualify(context, path);
                int version = schemas.own(subject, text(context, imported)).version();
                references.add(new SchemaReference(path, subject, version));
            }
        }
        return new SchemaText(SchemaKind.PROTOBUF, ProtobufLanguage.print(file), references);
    }
}
