package io.ottla.records.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The validator and the samples take references to mean what the registry does. */
class JsonReferencesTest {
    private static final String PRICE = "{'type':'number','minimum':1}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        https://example.com/a/order.json | ./price.json                     | ./price.json
        https://example.com/a/order.json | ../core/price.json               | ../core/price.json
        https://example.com/a/order.json | price.json                       | https://example.com/a/price.json
        https://example.com/a/order.json | https://example.com/a/price.json | ./price.json
        https://example.com              | price.json                       | https://example.com/price.json
        /shop/order/1.0.0                | /shop/price/1.0.0                | /shop/price/1.0.0
        urn:shop:order                   | price.json                       | price.json
        an order                         | a price                          | a price
        """)
    void aReferenceIsFoundBesideAnId(String id, String reference, String name) {
        PlainCodec codec = codec(
                "{'$id':'%s','allOf':[{'properties':{'price':{'$ref':'%s'}}}]}".formatted(id, reference),
                new NamedSchema(name, json(PRICE)));

        assertThat(write(codec, codec.sample().toString())).isEqualTo("{\"price\":1}");
        assertThatThrownBy(() -> write(codec, "{'price':0}")).hasMessageContaining("/price: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'string','pattern':'^[A-Z]{3}-\\\\d+(\\\\.x|y)$','minLength':9}",
                "{'type':'number','exclusiveMinimum':0.1,'exclusiveMaximum':0.2}",
                "{'type':'integer','maximum':-5,'multipleOf':7}",
                "{'type':'array','allOf':[{'contains':{'const':1}},{'contains':{'const':2}}]}",
                "{'type':'array','minItems':3,'uniqueItems':true,'items':{'type':'string'},'contains':{'const':'z'}}",
                "{'type':'object','minProperties':1,'patternProperties':{'^x-':{'type':'null'}},'additionalProperties':false}",
                "{'type':'object','properties':{'a':{},'b':{}},'oneOf':[{'required':['a']},{'required':['b']}]}",
                "{'type':'object','properties':{'next':{'$ref':'#'},'mail':{'type':'string','format':'email'}}}",
                "{'type':'integer','default':'none','not':{'const':0}}",
                "{'id':'old','$schema':'https://example.com/own-draft','type':'string','required':true}",
                "{'$ref':'http://json-schema.org/draft-07/schema#'}"
            })
    void aSampleFits(String schema) {
        PlainCodec codec = codec(schema);

        assertThat(codec.write(new PlainCodec.Data(codec.sample(), null))).isEqualTo(JsonData.bytes(codec.sample()));
    }

    @Test
    void aDynamicReferenceLeadsToTheOutermostAnchor() {
        String draft = "'$schema':'https://json-schema.org/draft/2020-12/schema',";
        PlainCodec codec = codec(
                "{" + draft + "'$ref':'list','$defs':{'own':{'$dynamicAnchor':'item','type':'string'}}}",
                new NamedSchema(
                        "list",
                        json("{" + draft
                                + "'items':{'$dynamicRef':'#item'},'$defs':{'any':{'$dynamicAnchor':'item'}}}")));

        assertThat(write(codec, "['a']")).isEqualTo("[\"a\"]");
        assertThatThrownBy(() -> write(codec, "[1]")).hasMessageContaining("/0: ");
    }

    @Test
    void aSchemaOfSchemasAmongTheReferencesGivesTheDraft() {
        PlainCodec codec = codec(
                "{'$schema':'urn:meta','prefixItems':[{'type':'string'}],'items':false}",
                new NamedSchema("urn:meta", json("{'$schema':'https://json-schema.org/draft/2020-12/schema'}")));

        assertThat(write(codec, "['a']")).isEqualTo("[\"a\"]");
    }

    @Test
    void noAddressIsAskedAndNoFileIsRead(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("price.json"), json(PRICE));
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            String served = "http://localhost:" + server.socket().getLocalPort() + "/price.json";
            for (String address : List.of(served, file.toUri().toString())) {
                PlainCodec referring = codec("{'properties':{'price':{'$ref':'" + address + "'}}}");

                assertThat(write(referring, referring.sample().toString())).isEqualTo("{}");
                assertThatThrownBy(() -> write(referring, "{'price':5}"))
                        .hasMessageContaining(address + "\" is neither in the schema nor among its references");
                assertThat(write(codec("{'$schema':'" + address + "','$id':'" + address + "'}"), "0"))
                        .isEqualTo("0");
            }
            assertThat(server.accept()).isNull();
        }
    }

    private static PlainCodec codec(String schema, NamedSchema... references) {
        return PlainCodec.of(SchemaType.JSON, json(schema), List.of(references), false);
    }

    private static String write(PlainCodec codec, String data) {
        return new String(codec.write(new PlainCodec.Data(JsonData.require(json(data)), null)), StandardCharsets.UTF_8);
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
