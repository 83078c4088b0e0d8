package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.RefValidator;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.json.JsonSchema;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.PatternSyntaxException;

/** One check of a value against a JSON Schema, with a limit on its steps and on the errors that it keeps (safety rule X1). */
final class BoundedCheck extends ExecutionContext {
    /** For the schemas that are checked here. The validator gives a pattern no context, so it finds its steps by the thread. */
    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .regularExpressionFactory(BoundedCheck::pattern)
            .preloadSchema(false)
            .build();

    private static final int KEPT_ERRORS = 10;
    private static final int STEPS_OF_KEYWORD = 20;
    private static final ThreadLocal<Steps> STEPS = new ThreadLocal<>();

    private final Steps steps;

    private BoundedCheck(Schema schema, Steps steps) {
        super(schema.createExecutionContext().getExecutionConfig());
        this.steps = steps;
    }

    /** The validator of a {@link JsonSchema#linked linked} schema. Throws {@link InvalidSchema}. */
    static Schema compile(JsonNode linked) {
        try {
            Schema schema = SchemaRegistry.withDefaultDialect(
                            SpecificationVersion.DRAFT_7,
                            builder -> builder.schemaRegistryConfig(CONFIG)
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
            return schema;
        } catch (RuntimeException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
    }

    /** Judges the proposals for one sample, which share the steps of one check. What cannot be checked does not fit. */
    static BiPredicate<JsonNode, JsonNode> judge() {
        Steps steps = new Steps(0);
        return (linked, value) -> {
            try {
                return errors(compile(linked), value, steps).isEmpty();
            } catch (UnfitData | InvalidSchema | SchemaException | PatternSyntaxException unchecked) {
                return false;
            }
        };
    }

    /**
     * The first errors of a value that has so many bytes.
     *
     * @throws UnfitData if the check takes too long or nests too deeply
     */
    static List<Error> errors(Schema schema, JsonNode value, int bytes) {
        return errors(schema, value, new Steps(bytes));
    }

    static List<Error> errors(Schema schema, JsonNode value, Steps steps) {
        BoundedCheck check = new BoundedCheck(schema, steps);
        STEPS.set(check.steps);
        try {
            schema.validate(check, value);
            return check.getErrors();
        } catch (StackOverflowError endless) {
            throw new UnfitData("the check nests too deeply; the schema may refer to itself without end,"
                    + " or a pattern repeats a group too often");
        } finally {
            STEPS.remove();
        }
    }

    private static RegularExpression pattern(String regex) {
        CountedPattern pattern = new CountedPattern(
                RegularExpressions.replaceLongformCharacterProperties(RegularExpressions.replaceDollarAnchors(regex)));
        return text -> pattern.isIn(text, steps());
    }

    /** The steps of the check that this thread runs. */
    static Steps steps() {
        return Objects.requireNonNull(STEPS.get(), "this thread runs no check");
    }

    @Override
    public void evaluationPathAddLast(String keyword) {
        steps.take(STEPS_OF_KEYWORD);
        super.evaluationPathAddLast(keyword);
    }

    @Override
    public void evaluationPathAddLast(int branch) {
        steps.take(STEPS_OF_KEYWORD);
        super.evaluationPathAddLast(branch);
    }

    @Override
    public List<Error> getErrors() {
        List<Error> errors = super.getErrors();
        if (errors.size() > KEPT_ERRORS) {
            errors.subList(KEPT_ERRORS, errors.size()).clear();
        }
        return errors;
    }

    @Override
    public void addError(Error error) {
        steps.take(STEPS_OF_KEYWORD);
        if (getErrors().size() < KEPT_ERRORS) {
            super.addError(error);
        }
    }
}
