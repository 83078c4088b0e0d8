package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.RefValidator;
import com.networknt.schema.regex.RegularExpression;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** The one verdict on a value under a JSON Schema: for contracts, the REST proxy, the commands and the serializers. Thread-safe. */
public final class JsonValidator {
    private static final int KEPT_ERRORS = 10;

    private final JsonNode linked;
    private final Set<String> patterns;

    private final Map<String, RegularExpression> compiled = new HashMap<>();
    private final Schema schema;
    private final ExecutionConfig ignoringFormats;
    private final ExecutionConfig assertingFormats;

    /** The validator of a {@link JsonSchema#linked linked} schema. Throws {@link InvalidSchema}. */
    public JsonValidator(JsonNode linked) {
        this.linked = linked;
        patterns = SchemaPatterns.in(linked);

        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .regularExpressionFactory(this::pattern)
                .preloadSchema(false)
                .build();
        try {
            schema = SchemaRegistry.withDefaultDialect(
                            SpecificationVersion.DRAFT_7,
                            builder -> builder.schemaRegistryConfig(config)
                                    .dialectRegistry((id, registry) -> BoundedKeywords.within(
                                            DefaultDialectRegistry.getInstance().getDialect(id, registry)))
                                    .schemaLoader(loader ->
                                            loader.allow(address -> JsonSchema.requireBuiltIn(address.toString()))))
                    .getSchema(linked);
            // The document only refers to the schema, whose mistakes would else seem to be the data's.
            for (KeywordValidator keyword : schema.getValidators()) {
                if (keyword instanceof RefValidator root) {
                    root.getSchemaRef().getSchema().getValidators();
                }
            }
        } catch (RuntimeException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
        ExecutionConfig usual = schema.createExecutionContext().getExecutionConfig();
        ignoringFormats =
                ExecutionConfig.builder(usual).formatAssertionsEnabled(false).build();
        assertingFormats =
                ExecutionConfig.builder(usual).formatAssertionsEnabled(true).build();
    }

    /** Judges the proposals for one sample, which share these steps. What cannot be checked does not fit. */
    public static BiPredicate<JsonNode, JsonNode> judge(Steps steps) {
        return (linked, value) -> {
            try {
                return new JsonValidator(linked).errors(value, steps, true).isEmpty();
            } catch (UnfitData | InvalidSchema | SchemaException unchecked) {
                return false;
            }
        };
    }

    /** Throws {@link InvalidSchema} if a part of the schema would fail the values that reach it, whatever they are. */
    public void requireCheckable() {
        patterns.forEach(SchemaPatterns::compile);
        Linker.parts(linked)
                .forEach(part -> JsonSchema.requireBuiltIn(part.path("$ref").asText()));
        try {
            // The library compiles the target of a reference when a value first reaches it.
            for (int target = 0; target < linked.path("definitions").size(); target++) {
                schema.getSubSchema(SchemaLocation.Fragment.of(Linker.TARGET + target))
                        .getValidators();
            }
            errors(NullNode.instance, new Steps(0), false);
        } catch (RuntimeException unusable) {
            throw new InvalidSchema(String.valueOf(unusable.getMessage()));
        }
    }

    /**
     * The first errors of a value.
     *
     * @param formats whether the keyword "format" is a demand. Otherwise it is a note, in every draft
     * @throws UnfitData if the check takes too long or nests too deeply
     * @throws InvalidSchema if the value reaches a pattern that is none
     */
    public List<Error> errors(JsonNode value, Steps steps, boolean formats) {
        return new BoundedCheck(formats ? assertingFormats : ignoringFormats, steps, KEPT_ERRORS).run(schema, value);
    }

    /** All errors of a value, with {@code format} as a note. Throws as {@link #errors} does. */
    public List<Error> allErrors(JsonNode value, Steps steps) {
        return new BoundedCheck(ignoringFormats, steps, Integer.MAX_VALUE).run(schema, value);
    }

    /** The library also asks for a value with the format {@code regex}, and takes an exception for the verdict on it. */
    private RegularExpression pattern(String regex) {
        if (!patterns.contains(regex)) {
            EcmaPattern standard = SchemaPatterns.standard(regex);
            return text -> standard.isIn(text, BoundedCheck.steps());
        }
        synchronized (compiled) {
            return compiled.computeIfAbsent(regex, JsonValidator::ofSchema);
        }
    }

    /** A pattern that is none fails only the values that reach it. */
    private static RegularExpression ofSchema(String regex) {
        try {
            BiPredicate<String, Steps> pattern = SchemaPatterns.compile(regex);
            return text -> pattern.test(text, BoundedCheck.steps());
        } catch (InvalidSchema invalid) {
            return _ -> {
                throw invalid;
            };
        }
    }
}
