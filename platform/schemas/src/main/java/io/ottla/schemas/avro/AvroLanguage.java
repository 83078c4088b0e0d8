package io.ottla.schemas.avro;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaLanguage;
import io.ottla.schemas.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** Reads Avro schemas. Names and defaults are checked when strict, as in the specification; Avro did not always do so. */
public final class AvroLanguage implements SchemaLanguage {
    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public AvroSchema parse(String text, List<NamedSchema> references, boolean strict) {
        JsonText.parse(text);
        try {
            return parse(text, references, strict, Schema.Parser::parseInternal);
        } catch (InvalidSchema e) {
            if (references.isEmpty() || !String.valueOf(e.getMessage()).contains("Can't redefine")) {
                throw e;
            }
            // Two texts may define the same recursive type. Avro sees that they are equal only if the first is
            // resolved.
            AvroParseCost.checkOneByOne(text, references);
            return parse(text, references, strict, Schema.Parser::parse);
        }
    }

    /** With {@code parseInternal}, the references are resolved once. Resolving after each takes cubic time for a chain. */
    private static AvroSchema parse(
            String text,
            List<NamedSchema> references,
            boolean strict,
            BiFunction<Schema.Parser, String, Schema> reading) {
        Schema.Parser parser = new Schema.Parser(strict ? NameValidator.STRICT_VALIDATOR : NameValidator.NO_VALIDATION);
        parser.setValidateDefaults(false);
        references.forEach(reference -> define(parser, reference, reading));
        Map<String, Schema> known = Map.copyOf(parser.getTypes());
        parser.setValidateDefaults(strict);
        return new AvroSchema(parsed(() -> parser.parse(text)), known.values());
    }

    /** Two ways to the same type meet here when several schemas refer to it; the first definition stands. */
    private static void define(
            Schema.Parser parser, NamedSchema reference, BiFunction<Schema.Parser, String, Schema> reading) {
        if (!parser.getTypes().containsKey(reference.name())) {
            try {
                parsed(() -> reading.apply(parser, reference.text()));
            } catch (InvalidSchema e) {
                throw new InvalidSchema("reference " + reference.name() + ": " + e.getMessage());
            }
        }
    }

    private static Schema parsed(Supplier<Schema> parsing) {
        try {
            return parsing.get();
        } catch (RuntimeException e) {
            // Avro's parser has its own exceptions for what it foresees, and lets others out for what it does not.
            String message = e.getMessage();
            throw new InvalidSchema(message == null ? "not an Avro schema" : message);
        }
    }
}
