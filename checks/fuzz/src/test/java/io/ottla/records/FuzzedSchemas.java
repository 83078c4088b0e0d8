package io.ottla.records;

import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.json.JsonSchemaLanguage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The schemas from which the fuzzer starts, and a registry that holds the one which it has made of them. */
public record FuzzedSchemas(Entry entry) implements SchemaCatalog {
    /** A schema and a value that fits it. */
    public record Seed(String schema, String value) {}

    private static final String LONG_NAME = "n".repeat(300);

    private static final List<Seed> AVRO = List.of(
            new Seed("""
                    {"type":"record","name":"Order","fields":[
                    {"name":"id","type":{"type":"string","logicalType":"uuid"}},
                    {"name":"price","type":{"type":"fixed","name":"P","size":9,"logicalType":"decimal","precision":9,"scale":2}},
                    {"name":"sum","type":{"type":"bytes","logicalType":"big-decimal"}},
                    {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"},"default":0},
                    {"name":"notes","type":{"type":"map","values":["null","boolean","float","bytes","Order"]}}]}
                    """, """
                    {"id":"123e4567-e89b-12d3-a456-426614174000","price":12.50,"sum":1.5,"notes":{"a":true,"b":null}}"""),
            new Seed(
                    """
                    {"type":"array","items":{"type":"array","items":{"type":"record","name":"R","fields":[{"name":"%s","type":"null"},
                    {"name":"e","type":["null",{"type":"enum","name":"E","symbols":["%s"]}],"default":null}]}}}
                    """.formatted(LONG_NAME, LONG_NAME),
                    "[[{\"%s\":null,\"e\":\"%s\"}],[]]".formatted(LONG_NAME, LONG_NAME)),
            new Seed("""
                    {"type":"record","name":"A","fields":[{"name":"a","default":{},"type":
                    {"type":"record","name":"B","fields":[{"name":"b","default":{},"type":
                    {"type":"record","name":"C","fields":[{"name":"c","type":{"type":"array","items":"null"},"default":[null]}]}},
                    {"name":"c","type":"C","default":{}},{"name":"d","type":"C","default":{}}]}},{"name":"b","type":"B","default":{}}]}
                    """, "{}"));

    private static final List<Seed> PROTOBUF = List.of(
            new Seed("""
                    syntax = "proto3";
                    import "google/protobuf/any.proto"; import "google/protobuf/struct.proto"; import "google/protobuf/timestamp.proto";
                    import "confluent/type/decimal.proto"; import "google/type/date.proto";
                    message M { repeated M m = 1; google.protobuf.Any any = 2; map<string, M> by = 3; confluent.type.Decimal sum = 4;
                      google.type.Date day = 5; google.protobuf.Struct free = 6; oneof one { google.protobuf.Timestamp at = 7; bytes b = 8; } }
                    """, """
                    {"m":[{},{"sum":1.5,"day":"2026-01-02"}],"any":{"@type":"x/M","m":[{}]},"by":{"a":{}},"free":{"a":[1]},"b":"aGk="}"""),
            new Seed("""
                    syntax = "proto3"; enum E { %s = 0; B = 1; }
                    message M { repeated E e = 1; repeated N n = 2; message N { string %s = 1; optional double d = 2; } }
                    """.formatted(LONG_NAME, LONG_NAME), "{\"e\":[0,0,1],\"n\":[{},{},{\"d\":1}]}"),
            new Seed("""
                    syntax = "proto2";
                    message M { required sint64 id = 1; repeated group G = 2 { optional M m = 3; optional string s = 4 [default = "x"]; } }
                    """, "{\"id\":1,\"g\":[{\"m\":{\"id\":2}}]}"));

    private static final List<Seed> JSON = List.of(
            new Seed("""
                    {"type":"object","required":["id"],"properties":{"id":{"type":"string","pattern":"^(\\\\w+\\\\s?){1,4}$","format":"word"},
                    "sum":{"type":"number","multipleOf":0.5,"minimum":1},"tags":{"type":"array","uniqueItems":true,"items":{"enum":["a",1,{}]}}},
                    "patternProperties":{"^x+$":{"const":1}},"additionalProperties":false}
                    """, "{\"id\":\"a b\",\"sum\":1.5,\"tags\":[\"a\",1],\"xx\":1}"),
            new Seed("""
                    {"$ref":"#/definitions/a","definitions":{"a":{"properties":{"l":{"$ref":"#/definitions/b"},"r":{"$ref":"#/definitions/b"}}},
                    "b":{"anyOf":[{"type":"null"},{"allOf":[{"$ref":"#/definitions/a"},{"not":{"type":"string"}}]}]}}}
                    """, "{\"l\":{\"r\":null}}"),
            new Seed("""
                    {"$schema":"https://json-schema.org/draft/2020-12/schema","prefixItems":[{"default":[1]}],"unevaluatedItems":{"$ref":"#"},
                    "if":{"minItems":9},"then":{"contains":{"oneOf":[true,false]}}}
                    """, "[1,[2,[]]]"));

    /** The seeds of a language. */
    public static List<Seed> seeds(SchemaType type) {
        return switch (type) {
            case AVRO -> AVRO;
            case PROTOBUF -> PROTOBUF;
            case JSON -> JSON;
        };
    }

    /** A registry with this schema under the id 1; empty if the text is no JSON Schema. The decoders parse the other languages. */
    public static Optional<FuzzedSchemas> of(SchemaType type, String text) {
        try {
            if (type == SchemaType.JSON) {
                new JsonSchemaLanguage().parse(text, List.of(), false);
            }
        } catch (InvalidSchema refused) {
            return Optional.empty();
        }
        return Optional.of(new FuzzedSchemas(
                new Entry(1, type, text, List.of(), null, false, new TreeMap<>(Map.of("t-value", 1)))));
    }

    @Override
    public Entry byId(String subject, int id) {
        return entry;
    }

    @Override
    public Entry byGuid(String subject, UUID guid) {
        return entry;
    }

    @Override
    public Entry latest(String subject) {
        return entry;
    }
}
