package io.ottla.records.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufCodecTest {
    private final PlainCodec codec = new PlainProtobuf(
            new ProtobufLanguage()
                    .parse(
                            "syntax = 'proto3'; import 'google/protobuf/any.proto'; import 'google/protobuf/field_mask.proto';"
                                    + " message M { uint64 n = 1; bytes b = 2; google.protobuf.Any any = 3; optional double d = 4;"
                                    + " optional uint32 u = 5; google.protobuf.FieldMask mask = 6; } message X { bool x = 1; }",
                            List.of(),
                            true)
                    .file(),
            false);

    @Test
    void convertsAnyOfAnUnknownTypeAndFieldMaskPaths() {
        String start = "{'n':'1','b':'','any':{'typeUrl':'example/Other','value':'CAE='},'mask':";
        JsonNode expected = json(start + "'a,b'}");
        for (JsonNode sent : List.of(expected, json(start + "{'paths':['a','b']}}"))) {
            assertThat(writtenAndRead(sent)).isEqualTo(expected);
        }
    }

    @Test
    void convertsAnyAndUnpaddedBase64() {
        String any = "'any':{'@type':'type.googleapis.com/X','x':true}";

        assertThat(writtenAndRead(json("{'n':18446744073709551615,'b':'aGk'," + any + "}")))
                .isEqualTo(json("{'n':'18446744073709551615','b':'aGk='," + any + "}"));
    }

    private JsonNode writtenAndRead(JsonNode data) {
        return JsonData.parse(codec.decode(ByteBuffer.wrap(codec.encode(data, false)), DecodeLimit.OF_NODE))
                .orElseThrow();
    }

    @ParameterizedTest
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {
                "null",
                "{'other':1}",
                "{'n':-1}",
                "{'b':'*'}",
                "{'n':'1e99999999'}",
                "{'n':'1e-99999999'}",
                "{'u':'1e-99999999'}",
                "{'u':'1e99999999'}",
                "{'d':'1e99999999'}"
            })
    void rejectsDataThatDoesNotFit(String data) {
        assertThatThrownBy(() -> codec.encode(json(data), false)).isInstanceOf(UnfitData.class);
    }

    private static JsonNode json(String text) {
        return JsonText.parse(text.replace('\'', '"'));
    }
}
