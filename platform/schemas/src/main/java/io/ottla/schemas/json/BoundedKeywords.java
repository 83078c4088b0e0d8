package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.BaseKeywordValidator;
import com.networknt.schema.keyword.EnumValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Replaces the keywords of JSON Schema that the validator gets wrong for large numbers, or checks in unbounded time (safety rule X1). */
final class BoundedKeywords {
    private BoundedKeywords() {}

    /** The dialect with these keywords in place of its own. The validator lets nothing wrap {@code format}. */
    static Dialect within(Dialect dialect) {
        Dialect.Builder builder = Dialect.builder(dialect);
        for (Keyword keyword : dialect.getKeywords().values()) {
            if (keyword instanceof KeywordType usual && usual != KeywordType.FORMAT) {
                builder.keyword(new Replaced(usual));
            }
        }
        return builder.build();
    }

    private record Replaced(KeywordType usual) implements Keyword {
        @Override
        public String getValue() {
            return usual.getValue();
        }

        @Override
        public KeywordValidator newValidator(SchemaLocation at, JsonNode rule, Schema parent, SchemaContext context) {
            return switch (usual) {
                // Beside a bound that is no decimal, the validator cuts a number such as 1e19 to 64 bits.
                case MINIMUM, MAXIMUM, EXCLUSIVE_MINIMUM, EXCLUSIVE_MAXIMUM ->
                    usual.newValidator(at, rule.isNumber() ? decimal(rule) : rule, parent, context);
                // The validator writes all digits of a number, and 1e999999999 has a billion.
                case ENUM ->
                    new EnumValidator(at, rule, parent, context) {
                        @Override
                        protected JsonNode processNumberNode(JsonNode number) {
                            return decimal(number);
                        }
                    };
                case MULTIPLE_OF -> new Rule(usual, at, rule, parent, context, data -> isMultiple(data, rule));
                case UNIQUE_ITEMS ->
                    new Rule(usual, at, rule, parent, context, data -> !rule.booleanValue() || isUnique(data));
                default -> usual.newValidator(at, rule, parent, context);
            };
        }
    }

    private static JsonNode decimal(JsonNode number) {
        return DecimalNode.valueOf(number.decimalValue());
    }

    /** Its time depends on the digits that are written, and not on the exponents. */
    private static boolean isMultiple(JsonNode data, JsonNode rule) {
        BigDecimal number = data.decimalValue();
        BigDecimal divisor = rule.decimalValue();
        if (number.signum() == 0 || divisor.signum() == 0) {
            return true;
        }
        BigInteger digits = number.unscaledValue();
        BigInteger modulus = divisor.unscaledValue().abs();
        BoundedCheck.steps().take((long) divisor.precision() * Math.max(divisor.precision(), number.precision()));
        long shift = (long) divisor.scale() - number.scale();
        if (shift >= 0) {
            BigInteger power = BigInteger.TEN.modPow(BigInteger.valueOf(shift), modulus);
            return digits.multiply(power).mod(modulus).signum() == 0;
        }
        return -shift < number.precision()
                && digits.mod(modulus.multiply(BigInteger.TEN.pow((int) -shift)))
                                .signum()
                        == 0;
    }

    /** A set of strings stays fast if their hashes collide. A set of nodes does not. */
    private static boolean isUnique(JsonNode data) {
        Set<String> seen = new HashSet<>();
        for (int index = 0; data.isArray() && index < data.size(); index++) {
            StringBuilder key = new StringBuilder();
            appendKey(data.get(index), key);
            BoundedCheck.steps().take(key.length());
            if (!seen.add(key.toString())) {
                return false;
            }
        }
        return true;
    }

    /** Appends a text that is the same for equal values only. */
    private static void appendKey(JsonNode value, StringBuilder key) {
        if (value.isArray()) {
            key.append('[');
            value.forEach(item -> appendKey(item, key));
        } else if (value.isObject()) {
            key.append('{');
            Set<Map.Entry<String, JsonNode>> members = new TreeSet<>(Map.Entry.comparingByKey());
            members.addAll(value.properties());
            members.forEach(member -> appendKey(member.getValue(), appendText(member.getKey(), key)));
        } else if (value.isTextual()) {
            appendText(value.textValue(), key);
        } else {
            key.append(value.isNumber() ? value.decimalValue().stripTrailingZeros() : value.asText());
        }
        key.append(';');
    }

    private static StringBuilder appendText(String text, StringBuilder key) {
        return key.append('"').append(text.length()).append(':').append(text);
    }

    /** A keyword with the validator's usual message. */
    private static final class Rule extends BaseKeywordValidator {
        private final Predicate<JsonNode> holds;

        Rule(
                Keyword keyword,
                SchemaLocation at,
                JsonNode rule,
                Schema parent,
                SchemaContext context,
                Predicate<JsonNode> holds) {
            super(keyword, rule, at, parent, context);
            this.holds = holds;
        }

        @Override
        public void validate(ExecutionContext check, JsonNode data, JsonNode root, NodePath place) {
            if (!holds.test(data)) {
                check.addError(error().instanceNode(data)
                        .instanceLocation(place)
                        .evaluationPath(check.getEvaluationPath())
                        .locale(check.getExecutionConfig().getLocale())
                        .arguments(schemaNode.asText())
                        .build());
            }
        }
    }
}
