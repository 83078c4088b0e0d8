package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import io.ottla.schemas.Steps;
import io.ottla.schemas.UnfitData;
import java.util.List;

/** One check of a value against a JSON Schema, with a limit on its steps and on the errors that it keeps (safety rule X1). */
final class BoundedCheck extends ExecutionContext {
    private static final int STEPS_OF_KEYWORD = 20;
    /** The validator gives a pattern no context, so a pattern finds its steps here. */
    private static final ScopedValue<Steps> STEPS = ScopedValue.newInstance();

    private final Steps steps;
    private final int keptErrors;

    BoundedCheck(ExecutionConfig config, Steps steps, int keptErrors) {
        super(config);
        this.steps = steps;
        this.keptErrors = keptErrors;
    }

    /** Throws {@link UnfitData} if the check takes too long or nests too deeply. */
    List<Error> run(Schema schema, JsonNode value) {
        try {
            ScopedValue.where(STEPS, steps).run(() -> schema.validate(this, value));
            return getErrors();
        } catch (StackOverflowError endless) {
            throw new UnfitData("the check nests too deeply; the schema may refer to itself without end,"
                    + " or a pattern in Java's syntax repeats a group too often");
        }
    }

    /** The steps of the check that this thread runs. */
    static Steps steps() {
        return STEPS.get();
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
        if (errors.size() > keptErrors) {
            errors.subList(keptErrors, errors.size()).clear();
        }
        return errors;
    }

    @Override
    public void addError(Error error) {
        steps.take(STEPS_OF_KEYWORD);
        if (getErrors().size() < keptErrors) {
            super.addError(error);
        }
    }
}
