package io.ottla.serdes.json;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.Steps;
import io.ottla.schemas.json.JsonSchema;
import io.ottla.schemas.json.JsonValidator;
import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.registry.SchemaText;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;

/** Checks data by registered schemas. Thread-safe. */
final class JsonValidators {
    private static final int CACHED = 1000;

    private final LruCache<SchemaText, JsonValidator> validators = new LruCache<>(CACHED);

    /** Throws a {@link SerializationException} that names the fields which do not fit. The data takes so many bytes as text. */
    void validate(SchemaText schema, SerdeContext context, JsonNode data, int bytes) {
        List<Error> errors = errors(schema, context, data, bytes);
        if (!errors.isEmpty()) {
            throw new SerializationException("the data does not fit its JSON schema: " + errors);
        }
    }

    /** Validates the data after it has removed the members whose null does not fit. Returns whether there were any. */
    boolean dropForbiddenNulls(SchemaText schema, SerdeContext context, JsonNode data, int bytes) {
        List<Error> errors = errors(schema, context, data, bytes);
        if (errors.isEmpty()) {
            return false;
        }
        for (Error error : errors) {
            JsonPointer place = JsonPointer.compile(error.getInstanceLocation().toString());
            if (!place.matches() && data.at(place).isNull() && data.at(place.head()) instanceof ObjectNode holder) {
                holder.remove(place.last().getMatchingProperty());
            }
        }
        validate(schema, context, data, bytes);
        return true;
    }

    private List<Error> errors(SchemaText schema, SerdeContext context, JsonNode data, int bytes) {
        return validators
                .get(schema, _ -> new JsonValidator(((JsonSchema) context.parse(schema)).linked()))
                .allErrors(data, new Steps(bytes));
    }
}
