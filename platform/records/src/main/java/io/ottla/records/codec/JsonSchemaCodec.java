package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.json.JsonSchemaLanguage;
import java.util.List;
import java.util.stream.Collectors;

/** JSON in UTF-8, checked by its schema when it is written. */
final class JsonSchemaCodec {
    private final Schema schema;
    private final boolean divides;

    /**
     * A codec.
     *
     * @param references the texts of what the schema refers to, by the names it calls them; nothing else is looked for
     */
    JsonSchemaCodec(String text, List<NamedSchema> references) {
        JsonNode linked =
                new JsonSchemaLanguage().parse(text, references, false).linked();
        this.schema = BoundedCheck.compile(linked);
        this.divides = linked.findValue("multipleOf") != null;
    }

    /** The bytes of data that fits. Throws {@link UnfitData}. */
    byte[] encode(JsonNode data) {
        byte[] bytes = JsonData.bytes(data);
        List<Error> errors;
        try {
            requirePlainNumbers(data);
            errors = BoundedCheck.errors(schema, data, bytes.length);
        } catch (RuntimeException e) {
            throw new UnfitData("The data cannot be checked by its JSON schema: " + e.getMessage());
        }
        if (!errors.isEmpty()) {
            throw new UnfitData("The data does not fit the JSON schema: "
                    + errors.stream().map(Error::toString).collect(Collectors.joining("; ")));
        }
        return bytes;
    }

    /** {@code multipleOf} divides exactly, which takes hours for a number such as 1e999999999. */
    private void requirePlainNumbers(JsonNode data) {
        if (!divides) {
            return;
        }
        if (data.isBigDecimal() && Math.abs((long) data.decimalValue().scale()) > Decimals.MAX_DIGITS) {
            throw new UnfitData(
                    "a number has an exponent beyond " + Decimals.MAX_DIGITS + ", and the schema has multipleOf");
        }
        data.forEach(this::requirePlainNumbers);
    }
}
