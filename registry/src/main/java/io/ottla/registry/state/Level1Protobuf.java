package io.ottla.registry.state;

import io.ottla.limits.Capability;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.protobuf.KnownFiles;
import io.ottla.schemas.protobuf.ProtobufSchema;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps new .proto files readable for nodes of {@code ottla.version} 1. */
final class Level1Protobuf {
    /** Those nodes read {@code repeated .a.B} as one name. */
    private static final Pattern DOT_AFTER_KEYWORD =
            Pattern.compile("(?m)(^ +(?:repeated|optional|required|extend) |\\(stream )\\.");

    private final SchemaReader reader;

    Level1Protobuf(SchemaReader reader) {
        this.reader = reader;
    }

    /** The same schema in a form that those nodes parse. Fails with 42201 if there is none. */
    Candidate readable(RegistryImage image, SubjectName subject, Candidate candidate) {
        if (!(candidate.parsed() instanceof ProtobufSchema file)) {
            return candidate;
        }
        SchemaContent content = candidate.content();
        List<NamedSchema> references = reader.references(image, new SchemaVersion(subject, 1, 0, content, false, 0));
        for (String path : file.imports()) {
            if (KnownFiles.isUnknownAtLevel1(path)
                    && references.stream()
                            .noneMatch(reference -> reference.name().equals(path))) {
                throw Refused.invalidSchema(
                        "import \"" + path + "\" needs a reference until the feature ottla.version is "
                                + Capability.STANDARD_SCHEMAS.level());
            }
        }
        SchemaContent relative =
                content.withText(DOT_AFTER_KEYWORD.matcher(content.text()).replaceAll("$1"));
        ParsedSchema parsed = reader.read(image, subject.context(), relative, false);
        if (!parsed.normalizedText().equals(file.normalizedText())) {
            throw Refused.invalidSchema("a type name needs its leading dot; raise the feature ottla.version to "
                    + Capability.STANDARD_SCHEMAS.level());
        }
        return new Candidate(relative, parsed, candidate.normalized());
    }
}
