package io.ottla.schemas.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.schemas.InvalidSchema;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A .proto file as a client registers it. The first byte says whether the rest is its text or its serialized descriptor.
 *
 * <p>Findings: an exception other than {@link InvalidSchema}; an accepted file that cannot be printed or cannot read its own
 * data.
 */
public final class ProtoTarget implements FuzzTarget {
    private static final List<String> TEXTS = List.of("""
            syntax = "proto3";
            package shop.v1; // a comment
            import "google/protobuf/timestamp.proto";
            import public "confluent/meta.proto";
            option java_package = "com." 'example\\x41\\101\\n';
            message Order {
              option (confluent.message_meta) = {doc: "an order" tags: ["A", "B"] params: [{key: "k" value: "v"}]};
              reserved 7, 9 to 11; reserved "old";
              optional string id = 1 [json_name = "ID", (confluent.field_meta).tags = "PII"];
              map<string, Line> lines = 2;
              repeated sint64 counts = 3 [packed = false];
              oneof payment { bytes card = 4; .google.protobuf.Timestamp due = 5; }
              message Line { State state = 1; }
              enum State { option allow_alias = true; NEW = 0; OPEN = 0 [deprecated = true]; reserved -3 to -1; }
            }
            service Orders { rpc Watch(stream Order) returns (stream Order) { option deprecated = true; } }
            """, """
            syntax = "proto2";
            message Old {
              required double rate = 1 [default = -1.5e3];
              optional bytes raw = 2 [default = "\\000a"];
              optional uint32 mask = 0x3 [default = 017];
              repeated group Part = 4 { optional float size = 1 [default = inf]; }
              extensions 100 to max;
              extend Old { optional Old next = 101; }
            }
            /* a block */ extend Old { repeated fixed32 more = 100; }
            """, """
            edition = "2023";
            option features.field_presence = IMPLICIT;
            message New { int32 id = 1 [features.field_presence = EXPLICIT]; reserved gone; }
            """);

    private final ProtobufLanguage language = new ProtobufLanguage();

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (String text : TEXTS) {
            seeds.add(FuzzTarget.input(0, text.getBytes(UTF_8)));
            seeds.add(FuzzTarget.input(1, Base64.getDecoder().decode(parse(text).formatted("serialized"))));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        byte[] content = FuzzTarget.content(input);
        String text = FuzzTarget.choice(input) % 2 == 0
                ? new String(content, UTF_8)
                : Base64.getEncoder().encodeToString(content);
        ProtobufSchema schema;
        try {
            // The registry parses the printed form again before it stores it.
            ProtobufSchema sent = parse(text);
            sent.normalizedText();
            schema = parse(sent.canonicalText());
        } catch (InvalidSchema refused) {
            return false;
        }
        schema.normalizedText();
        schema.formatted("serialized");
        schema.formatted("ignore_extensions");
        schema.tagged();
        assertThat(schema.whyItCannotRead(schema)).isEmpty();
        return true;
    }

    private ProtobufSchema parse(String text) {
        return language.parse(text, List.of(), true);
    }
}
