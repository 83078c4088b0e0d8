package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import io.ottla.limits.heap.HeapShare;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.schemas.json.JsonValidator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** JSON in UTF-8, checked by its schema when it is written. */
final class JsonSchemaCodec {
    private final JsonValidator validator;
    private final Set<String> declared = new HashSet<>();

    /**
     * A codec.
     *
     * @param references the texts of what the schema refers to, by the names it calls them; nothing else is looked for
     */
    JsonSchemaCodec(String text, List<NamedSchema> references) {
        JsonNode linked =
                new JsonSchemaLanguage().parse(text, references, false).linked();
        validator = new JsonValidator(linked);
        noteDeclared(linked);
    }

    private void noteDeclared(JsonNode part) {
        part.path("properties").fieldNames().forEachRemaining(declared::add);
        part.path("required").forEach(name -> declared.add(name.asText()));
        part.forEach(this::noteDeclared);
    }

    /** The bounds on the check of a value that has so many bytes. */
    static Steps steps(int bytes, boolean brief) {
        return new Steps(bytes, brief).withMatchBytes(HeapShare.ONE_PATTERN_MATCH.bytes());
    }

    void requireCheckable() {
        validator.requireCheckable();
    }

    /** As {@link PlainCodec#misfit}. The names of members may be data too, so those that the schema lacks are shown as {@code *}. */
    Optional<String> misfit(JsonNode data, Steps steps, boolean formats) {
        List<Error> errors;
        try {
            errors = validator.errors(data, steps, formats);
        } catch (UnfitData | InvalidSchema uncheckable) {
            throw uncheckable;
        } catch (RuntimeException e) {
            // The validator compiles the parts of a schema when data first reaches them. Its message may quote that
            // data.
            throw new UnfitData("the validator fails with " + e.getClass().getSimpleName()
                    + "; check the schema's patterns and references");
        }
        return errors.stream().findFirst().map(error -> {
            String path = "";
            for (int level = 0; level < error.getInstanceLocation().getNameCount(); level++) {
                path = below(path, error.getInstanceLocation().getElement(level));
            }
            path = error.getProperty() == null ? path : below(path, error.getProperty());
            return "The data breaks '" + error.getKeyword() + "' of the JSON Schema" + UnfitData.atField(path);
        });
    }

    private String below(String path, Object step) {
        return UnfitData.below(
                path, step instanceof Integer || declared.contains(step.toString()) ? step.toString() : "*");
    }

    /** The bytes of data that fits. Throws {@link UnfitData}. */
    byte[] encode(JsonNode data) {
        byte[] bytes = JsonData.bytes(data);
        List<Error> errors;
        try {
            errors = validator.errors(data, steps(bytes.length, false), false);
        } catch (InvalidSchema ofTheSchema) {
            throw ofTheSchema;
        } catch (RuntimeException e) {
            throw new UnfitData("The data cannot be checked by its JSON schema: " + e.getMessage());
        }
        if (!errors.isEmpty()) {
            throw new UnfitData("The data does not fit the JSON schema: "
                    + errors.stream()
                            .map(error -> error.toString().replaceFirst("^: ", ""))
                            .collect(Collectors.joining("; ")));
        }
        return bytes;
    }
}
