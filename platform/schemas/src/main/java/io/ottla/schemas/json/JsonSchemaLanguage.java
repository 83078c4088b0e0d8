package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaLanguage;
import io.ottla.schemas.SchemaType;
import java.util.List;

/** Reads JSON Schema of the drafts 4, 6, 7, 2019-09 and 2020-12. */
public final class JsonSchemaLanguage implements SchemaLanguage {
    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public JsonSchema parse(String text, List<NamedSchema> references, boolean strict) {
        JsonNode document = JsonText.parse(text);
        if (strict) {
            Keywords.check(document, "#", 0);
        } else if (!document.isObject() && !document.isBoolean()) {
            throw new InvalidSchema("a schema is an object or a boolean");
        }
        Documents documents = new Documents(document, references);
        if (strict) {
            documents.requireTargets(document);
        }
        JsonNode linked = Linker.link(document, documents);
        if (strict) {
            SchemaPatterns.in(linked).forEach(SchemaPatterns::compile);
        }
        return new JsonSchema(document, linked);
    }
}
