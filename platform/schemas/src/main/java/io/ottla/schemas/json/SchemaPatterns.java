package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.regex.RegularExpressions;
import io.ottla.schemas.CountedPattern;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.Steps;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Reads the patterns of JSON Schemas. The specification asks for ECMA-262 with the flag {@code u}. People also write for browsers,
 * which allow {@code \_} and a bare brace, and for Confluent's Java serializers, which allow {@code (?i)} and {@code \z}. A pattern
 * has the meaning of the first of these three dialects that knows all its parts.
 */
final class SchemaPatterns {
    private static final int MAX_CHARS = 100_000;
    private static final int MAX_QUOTED = 100;
    private static final Pattern TOKEN =
            Pattern.compile("\\\\[pP]\\{(\\w++)}|\\\\.|\\(\\?(?:P<|<?[=!]\\))|[\\[\\]]", Pattern.DOTALL);
    /** Without the flag {@code u}, ECMA-262 would take any other escape for its plain letter. */
    private static final Pattern KNOWN_TO_BROWSERS =
            Pattern.compile("\\G(?:[^\\\\]++|\\\\[^a-zA-Z]|\\\\[bBdDsSwWcfknrtv]|\\\\[ux](?!\\{))");

    /** The Unicode properties of ECMA-262 that Rhino lacks, and the JDK has. */
    private static final Map<String, IntPredicate> PROPERTIES = Map.of(
            "Any", _ -> true,
            "Assigned", Character::isDefined,
            "Ideographic", Character::isIdeographic,
            "Emoji", Character::isEmoji,
            "Emoji_Component", Character::isEmojiComponent,
            "Emoji_Modifier", Character::isEmojiModifier,
            "Emoji_Modifier_Base", Character::isEmojiModifierBase,
            "Emoji_Presentation", Character::isEmojiPresentation,
            "Extended_Pictographic", Character::isExtendedPictographic);

    /** Python's named group, and the empty assertions, whose verdicts Rhino reverses. */
    private static final Map<String, String> RESPELLED =
            Map.of("(?P<", "(?<", "(?=)", "(?:)", "(?<=)", "(?:)", "(?!)", "[]", "(?<!)", "[]");

    /** Within a class, Rhino ends these at U+FFFF. */
    private static final Set<String> COMPLEMENTS = Set.of("\\D", "\\S", "\\W");

    private static final LruCache<String, String> RANGES = new LruCache<>(2 * PROPERTIES.size());

    private SchemaPatterns() {}

    /** The patterns in a {@link JsonSchema#linked linked} schema. */
    static Set<String> in(JsonNode linked) {
        Set<String> patterns = new LinkedHashSet<>();
        for (JsonNode schema : Linker.parts(linked)) {
            if (schema.path("pattern").isTextual()) {
                patterns.add(schema.path("pattern").textValue());
            }
            schema.path("patternProperties").fieldNames().forEachRemaining(patterns::add);
        }
        return patterns;
    }

    /** Whether a part of a text matches the pattern. Throws {@link InvalidSchema}. */
    static BiPredicate<String, Steps> compile(String pattern) {
        try {
            return standard(pattern)::isIn;
        } catch (PatternSyntaxException nonstandard) {
            try {
                return ofAnotherDialect(pattern, nonstandard);
            } catch (PatternSyntaxException none) {
                throw invalid(pattern, nonstandard.getDescription());
            }
        } catch (StackOverflowError tooDeep) {
            throw invalid(pattern, "it nests too deeply");
        }
    }

    /** The pattern as the specification means it. Throws {@link PatternSyntaxException}. */
    static EcmaPattern standard(String pattern) {
        return new EcmaPattern(spelledOut(pattern, true), true);
    }

    private static BiPredicate<String, Steps> ofAnotherDialect(String pattern, PatternSyntaxException nonstandard) {
        if (pattern.length() > MAX_CHARS) {
            throw nonstandard;
        }
        if (KNOWN_TO_BROWSERS.matcher(pattern).replaceAll("").isEmpty()) {
            try {
                return new EcmaPattern(spelledOut(pattern, false), false)::isIn;
            } catch (PatternSyntaxException notOfBrowsers) {
                // It may be Java's.
            }
        }
        return new CountedPattern(RegularExpressions.replaceLongformCharacterProperties(
                RegularExpressions.replaceDollarAnchors(pattern)))::isIn;
    }

    /** The pattern with ranges in place of the {@link #PROPERTIES}. It also has what is {@link #RESPELLED}. */
    private static String spelledOut(String pattern, boolean unicode) {
        StringBuilder out = new StringBuilder();
        boolean inClass = false;
        Matcher token = TOKEN.matcher(pattern);
        while (token.find() && out.length() <= MAX_CHARS) {
            String text = token.group();
            IntPredicate property = token.group(1) == null ? null : PROPERTIES.get(token.group(1));
            if (property != null) {
                String ranges =
                        RANGES.get(text, escape -> ranges(escape.startsWith("\\p") ? property : property.negate()));
                text = inClass ? ranges : "[" + ranges + "]";
            } else if (unicode && inClass && COMPLEMENTS.contains(text)) {
                text += "\\u{10000}-\\u{10ffff}";
            } else if (RESPELLED.containsKey(text)) {
                text = inClass ? text : RESPELLED.get(text);
            } else {
                inClass = text.equals("[") || (inClass && !text.equals("]"));
            }
            token.appendReplacement(out, Matcher.quoteReplacement(text));
        }
        if (token.appendTail(out).length() > MAX_CHARS) {
            throw new PatternSyntaxException("it has more than " + MAX_CHARS + " characters", "", -1);
        }
        return out.toString();
    }

    private static String ranges(IntPredicate property) {
        StringBuilder ranges = new StringBuilder();
        for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
            int first = point;
            while (point <= Character.MAX_CODE_POINT && property.test(point)) {
                point++;
            }
            if (point > first) {
                ranges.append("\\u{%x}-\\u{%x}".formatted(first, point - 1));
            }
        }
        return ranges.toString();
    }

    private static InvalidSchema invalid(String pattern, String why) {
        String quoted = pattern.length() > MAX_QUOTED ? pattern.substring(0, MAX_QUOTED) + "..." : pattern;
        return new InvalidSchema("the pattern " + TextNode.valueOf(quoted) + " is no regular expression: "
                + why.replaceAll("\\p{Cc}", " "));
    }
}
