package io.ottla.serdes.json;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.json.JsonSchema;
import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.registry.SchemaText;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;

/** Checks data by registered schemas. Thread-safe. */
final class JsonValidators {
    private static final int CACHED = 1000;

    private final LruCache<SchemaText, Schema> validators = new LruCache<>(CACHED);

    /** Throws a {@link SerializationException} that names the fields which do not fit. */
    void validate(SchemaText schema, SerdeContext context, JsonNode data) {
        List<Error> errors = errors(schema, context, data);
        if (!errors.isEmpty()) {
            throw new SerializationException("the data does not fit its JSON schema: " + errors);
        }
    }

    /** The same after it has removed the members whose null does not fit. Returns whether there were any. */
    boolean dropForbiddenNulls(SchemaText schema, SerdeContext context, JsonNode data) {
        List<Error> errors = errors(schema, context, data);
        if (errors.isEmpty()) {
            return false;
        }
        for (Error error : errors) {
            JsonPointer place = JsonPointer.compile(error.getInstanceLocation().toString());
            if (!place.matches() && data.at(place).isNull() && data.at(place.head()) instanceof ObjectNode holder) {
                holder.remove(place.last().getMatchingProperty());
            }
        }
        validate(schema, context, data);
        return true;
    }

    private List<Error> errors(SchemaText schema, SerdeContext context, JsonNode data) {
        return validators
                .get(
                        schema,
                        _ -> SchemaRegistry.withDefaultDialect(
                                        SpecificationVersion.DRAFT_7,
                                        builder -> builder.schemaLoader(loader ->
                                                loader.allow(address -> JsonSchema.requireBuiltIn(address.toString()))))
                                .getSchema(((JsonSchema) context.parse(schema)).linked()))
                .validate(data);
    }
}
