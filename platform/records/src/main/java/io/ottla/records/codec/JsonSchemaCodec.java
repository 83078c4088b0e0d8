package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** JSON in UTF-8, checked by its schema when it is written. */
public final class JsonSchemaCodec implements DataCodec {
    private static final int REPORTED_ERRORS = 10;

    private final Schema schema;
    private final Optional<String> title;

    /**
     * A codec.
     *
     * @param references the texts of what the schema refers to, by the names it calls them; nothing else is looked for
     */
    public JsonSchemaCodec(String text, List<NamedSchema> references) {
        Map<String, String> texts = references.stream().collect(Collectors.toMap(NamedSchema::name, NamedSchema::text));
        try {
            this.schema = SchemaRegistry.withDefaultDialect(
                            SpecificationVersion.DRAFT_7, builder -> builder.schemas(texts))
                    .getSchema(text);
        } catch (RuntimeException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
        this.title = JsonData.parse(text.getBytes(StandardCharsets.UTF_8))
                .map(node -> node.path("title").textValue());
    }

    @Override
    public Optional<String> recordName() {
        return title;
    }

    @Override
    public byte[] encode(JsonNode data) {
        List<Error> errors;
        try {
            errors = schema.validate(data);
        } catch (RuntimeException e) {
            throw new UnfitData("The data cannot be checked by its JSON schema: " + e.getMessage());
        }
        if (!errors.isEmpty()) {
            throw new UnfitData("The data does not fit the JSON schema: "
                    + errors.stream()
                            .limit(REPORTED_ERRORS)
                            .map(Error::toString)
                            .collect(Collectors.joining("; ")));
        }
        return JsonData.bytes(data);
    }

    @Override
    public JsonNode decode(ByteBuffer bytes) {
        byte[] text = new byte[bytes.remaining()];
        bytes.get(text);
        return JsonData.parse(text).orElseThrow(() -> new UnfitData("The bytes are not JSON"));
    }
}
