package io.ottla.serdes.protobuf;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.protobuf.KnownFiles;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import io.ottla.serdes.WriterSchemas;
import io.ottla.serdes.registry.Contexts;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaReference;
import io.ottla.serdes.registry.SchemaText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Turns compiled files into schemas. Each import is registered first, under its path as the subject. Thread-safe. */
final class ProtoFileSchemas {
    private static final int CACHED_FILES = 1_000;
    private static final int INVALID_SCHEMA = 42201;

    private final WriterSchemas schemas;
    private final LruCache<List<Object>, SchemaText> texts = new LruCache<>(CACHED_FILES);

    ProtoFileSchemas(WriterSchemas schemas) {
        this.schemas = schemas;
    }

    /** Registers or looks up a file. */
    RegisteredSchema choose(String subject, FileDescriptor file) {
        return send(Contexts.of(subject), file, text -> schemas.choose(subject, text));
    }

    /** A registry at {@code ottla.version} 1 has fewer built-in files, so a rejected file is retried with references to them. */
    private RegisteredSchema send(String context, FileDescriptor file, Function<SchemaText, RegisteredSchema> request) {
        List<Object> key = List.of(context, file);
        SchemaText text = texts.get(key, _ -> text(context, file, false));
        try {
            return request.apply(text);
        } catch (RegistryException e) {
            SchemaText retry = e.errorCode() == INVALID_SCHEMA ? text(context, file, true) : text;
            if (retry.equals(text)) {
                throw e;
            }
            RegisteredSchema registered = request.apply(retry);
            texts.put(key, retry);
            return registered;
        }
    }

    private SchemaText text(String context, FileDescriptor file, boolean level1) {
        List<SchemaReference> references = new ArrayList<>();
        for (FileDescriptor imported : file.getDependencies()) {
            String path = imported.getName();
            if (KnownFiles.find(path).isEmpty() || (level1 && KnownFiles.isUnknownAtLevel1(path))) {
                String subject = Contexts.qualify(context, path);
                int version = send(context, imported, text -> schemas.own(subject, text))
                        .version();
                references.add(new SchemaReference(path, subject, version));
            }
        }
        return new SchemaText(SchemaKind.PROTOBUF, ProtobufLanguage.print(file), references);
    }
}
