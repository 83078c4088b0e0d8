package io.ottla.http.rest.format;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import io.ottla.web.JsonStrings;
import io.ottla.web.endpoint.HttpError;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducedJsonTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'aGk='",
                "'aGk'",
                "''",
                "'a\\/8='",
                "'aG\\nk='",
                "' aGk= '",
                "'a*'",
                "'Köln 😀'",
                "'\\ud800'",
                "null",
                "5",
                "-0",
                "1.50",
                "1e3",
                "12345678901234567890",
                "true",
                "[ ]",
                "{'a':1,'a':2}",
                "[{'a':{'b':1,'c':2,'d':3,'b':null}}]",
                "1e99999999999",
                "{ 'a' : [1, {'b': null}], 'c': 'é' }",
                "{'a':",
                "'open",
                "[1}",
                "1}}]} x"
            })
    void givesTheBytesThatTheWholeTreeWould(String data) {
        for (DataFormat format : DataFormat.values()) {
            for (String encoding : List.of("UTF-8", "UTF-16", "UTF-16LE", "ISO-8859-1")) {
                ByteString batch =
                        body("{'records':[{'partition':0,'key':" + data + ", 'value' :\n " + data + "}]}", encoding);
                assertThat(sent(ProducedJson.batch(batch, format.name()), "/records/0/value", format))
                        .isEqualTo(sent(Json.parse(batch), "/records/0/value", format));
                for (String part : List.of(
                        "'type':'%s','data':%s",
                        "'data':%2$s,'type':'%1$s'", "'type':'BINARY','data':%2$s,'type':'%1$s'")) {
                    ByteString record = body("{'value':{" + part.formatted(format, data) + "}}", encoding);
                    assertThat(sent(ProducedJson.record(record), "/value/data", format))
                            .isEqualTo(sent(Json.parse(record), "/value/data", format));
                }
            }
        }
    }

    @Test
    void buildsNoTreeOfDataWithoutASchema() {
        JsonNode record = ProducedJson.record(
                        body("{'key':{'type':'BINARY','data':'aGk='},'value':{'type':'JSON','data':{'a':1}}}", "UTF-8"))
                .orElseThrow();

        assertThat(record.findValues("data")).hasSize(2).allMatch(JsonNode::isBinary);
    }

    @Test
    void findsTheEndOfAStringAtEveryPlace() {
        for (byte filler : new byte[] {0, '!', '#', ']', (byte) 0xa2, (byte) 0xdc}) {
            for (int place = 0; place < 20; place++) {
                byte[] bytes = new byte[20];
                Arrays.fill(bytes, filler);
                bytes[place] = (byte) (place % 2 == 0 ? '"' : '\\');
                for (int from = 0; from <= bytes.length + 1; from++) {
                    assertThat(JsonStrings.nextQuoteOrEscape(bytes, from))
                            .isEqualTo(from <= place ? place : bytes.length);
                }
            }
        }
    }

    private static ByteString body(String json, String encoding) {
        return ByteString.fromArray(json.replace('\'', '"').getBytes(Charset.forName(encoding)));
    }

    private static String sent(Optional<JsonNode> body, String pointer, DataFormat format) {
        try {
            return body.map(tree -> Arrays.toString(format.write(tree.at(pointer))))
                    .orElse("no JSON");
        } catch (HttpError refusal) {
            return refusal.reason();
        }
    }
}
