package io.ottla.schemas.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.ParsedSchema;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonLeniencyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"type":"object"} | {"type":"object","properties":{"a":{"type":"string"}}} | false | true
        {"type":"object"} | {"properties":{"a":{"type":"string"}},"required":["a"]} | false | false
        {"type":"object"} | {"type":"object","additionalProperties":false} | false | true
        {"properties":{"a":{}},"additionalProperties":false} | {"additionalProperties":false} | false | true
        {"properties":{"a":{}}} | {"properties":{"a":{"type":"string"}}} | false | false
        {"type":"number","connect.type":"bytes"} | {"type":"string","connect.type":"bytes"} | true | true
        {"unevaluatedProperties":false} | {"properties":{"a":{"type":"string"}},"unevaluatedProperties":false} | true | true
        {"properties":{"a":{}},"unevaluatedProperties":false} | {"unevaluatedProperties":false} | false | true
        {"prefixItems":[{"type":"string"}],"unevaluatedItems":{"type":"null"}} | {"unevaluatedItems":{"type":"null"}} | false | false
        {"allOf":[{"properties":{"a":{},"b":{}}}],"unevaluatedProperties":false} | {"allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false} | false | true
        {"allOf":[{"properties":{"a":{}}},{"properties":{"b":{}}}],"unevaluatedProperties":false} | {"allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false} | false | true
        {"allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false} | {"allOf":[{"properties":{"a":{},"b":{"type":"string"}}}],"unevaluatedProperties":false} | true | true
        {"allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false} | {"properties":{"a":{}},"additionalProperties":false} | true | true
        {"properties":{"a":{}},"additionalProperties":false} | {"allOf":[{"properties":{"a":{}}}],"unevaluatedProperties":false} | true | true
        {"oneOf":[{"properties":{"k":{"const":1}}},{"properties":{"k":{"const":2},"b":{}}}],"unevaluatedProperties":false} | {"oneOf":[{"properties":{"k":{"const":1},"b":{"type":"null"}}},{"properties":{"k":{"const":2},"b":{}}}],"unevaluatedProperties":false} | true | true
        {"if":{"required":["a"]},"then":{"properties":{"a":{}}},"unevaluatedProperties":false} | {"properties":{"b":{"type":"null"}},"if":{"required":["a"]},"then":{"properties":{"a":{}}},"unevaluatedProperties":false} | true | true
        {"allOf":[{"prefixItems":[{},{}]}],"unevaluatedItems":false} | {"allOf":[{"prefixItems":[{}]}],"unevaluatedItems":false} | false | false
        {"allOf":[{"prefixItems":[{}]}],"unevaluatedItems":false} | {"allOf":[{"prefixItems":[{},{"type":"null"}]}],"unevaluatedItems":false} | true | true
        {"$schema":"http://json-schema.org/draft-07/schema#","items":{"$ref":"#/definitions/s","maxLength":1},"definitions":{"s":{}}} | {"items":{"maxLength":1}} | false | false
        {"if":{"$ref":"#/$defs/c"},"then":false,"$defs":{"c":{"const":1}}} | {"if":{"$ref":"#/$defs/c"},"then":false,"$defs":{"c":{"const":2}}} | false | false
        {"properties":{"ab":{}}} | {"properties":{"ab":{}},"patternProperties":{"^ab$":{"type":"null"}}} | false | false
        {"type":"number"} | {"type":"string","connect.type":"bytes"} | false | false
        {"properties":{"a":{"default":1}}} | {"properties":{"a":{"default":1}},"required":["a"]} | false | true
        {"type":"string"} | {"type":"string","format":"email"} | false | true
        {"format":"date"} | {"format":"date-time"} | false | true
        {"type":"string","format":"email"} | {"type":"string"} | true | true
        {"type":"integer"} | {"type":"integer","format":"int32"} | true | true
        {"oneOf":[{"type":"integer"},{"type":"string"}]} | {"oneOf":[{"type":"integer"},{"type":"string"},{"type":"number"}]} | false | true
        {"oneOf":[{"required":["a"]},{"required":["b"]}]} | {"oneOf":[{"required":["a"]},{"required":["b"]},{"required":["c"]}]} | false | true
        {"oneOf":[{"type":"null"}]} | {"oneOf":[{"type":"null"},{"type":"null"}]} | false | true
        {"anyOf":[{"minLength":1},{"maxLength":9}]} | {"oneOf":[{"minLength":1},{"maxLength":9}]} | false | true
        {"type":"object","maxProperties":2,"oneOf":[{"required":["a"]},{"required":["b"]}]} | {"oneOf":[{"required":["b"]},{"required":["a"]},{"type":"null"}],"type":["object","null"]} | true | true
        {"type":"object","oneOf":[{"properties":{"k":{"const":1}},"required":["k"]}]} | {"type":"object","oneOf":[{"properties":{"k":{"const":1}},"required":["k"]},{"properties":{"k":{"enum":[2,3]}}}]} | true | true
        {"type":"object","required":["a"],"properties":{"a":{}},"additionalProperties":false} | {"oneOf":[{"type":"object","required":["a"],"properties":{"a":{}},"additionalProperties":false},{"type":"object","required":["b"]}]} | true | true
        {"type":"number","maximum":0} | {"oneOf":[{"type":"number","maximum":0},{"type":"number","exclusiveMinimum":0}]} | true | true
        {"patternProperties":{"^a":{"type":"string"}},"additionalProperties":false} | {"patternProperties":{"^a":{"type":"string"},"b$":{"type":"null"}},"additionalProperties":false} | false | true
        {"patternProperties":{"^ab?":{"type":"string"}},"additionalProperties":false} | {"patternProperties":{"^ab?":{"type":"string"},"^ac":{"type":"null"}},"additionalProperties":false} | false | true
        {"patternProperties":{"^s_":{"type":"string"}},"additionalProperties":false} | {"patternProperties":{"^s_":{"type":"string"},"^n_":{"type":"null"}},"additionalProperties":false} | true | true
        {"properties":{"ab":{"type":"string"}},"additionalProperties":false} | {"properties":{"ab":{"type":"string"}},"patternProperties":{"^(?=a)":{"type":"null"}},"additionalProperties":false} | false | true
        {"type":"string","enum":["a","b"]} | {"anyOf":[{"type":"string"},{"type":"integer"}]} | true | true
        """)
    void comparesUnderBothPolicies(String writer, String reader, boolean strict, boolean lenient) {
        assertThat(parse(reader).whyItCannotRead(parse(writer)).isEmpty()).isEqualTo(strict);
        assertThat(parse(reader).whyItCannotReadLeniently(parse(writer)).isEmpty())
                .isEqualTo(lenient);
    }

    @Test
    void ignoresKeywordsOfOtherTypes() {
        assertThat(parse("{'properties':{'a':{'type':'string','required':true,'items':1}}}")
                        .topLevelFields())
                .containsExactly("a");
        assertThatThrownBy(() -> parse("{'type':'object','required':true}")).hasMessageContaining("#/required");
    }

    private static ParsedSchema parse(String text) {
        return new JsonSchemaLanguage().parse(text.replace('\'', '"'), List.of(), true);
    }
}
