package io.ottla.connect.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.ottla.connect.convert.avro.AvroConverter;
import io.ottla.connect.plugin.Plugins;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryConverterTest {
    @Test
    void avroKeepsEveryValue() {
        roundTrip("avro.AvroConverter");
    }

    @Test
    void jsonSchemaKeepsEveryValue() {
        roundTrip("json.JsonSchemaConverter");
    }

    @Test
    void protobufKeepsEveryValue() {
        roundTrip("protobuf.ProtobufConverter");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "404 | {\"error_code\": 404, \"message\": \"HTTP 404 Not Found\"} | true",
                "404 | '' | true",
                "302 | '' | true",
                "400 | {} | true",
                "405 | {} | true",
                "200 | {} | true",
                "200 | '' | true",
                "503 | {} | true",
                "422 | {\"error_code\": 42205} | true",
                "404 | {\"error_code\": 40403} | false",
                "409 | {\"error_code\": 409} | false",
                "422 | {\"error_code\": 42201} | false"
            })
    void onlyARegistrysVerdictOnASchemaBlamesTheRecord(int status, String body, boolean outage) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try (AvroConverter converter = new AvroConverter()) {
            converter.configure(
                    Map.of(
                            "schema.registry.url",
                            "http://127.0.0.1:" + server.getAddress().getPort()),
                    false);
            Class<?> expected = outage ? ServiceUnavailable.class : DataException.class;

            assertThatThrownBy(() -> converter.fromConnectData("t", Schema.STRING_SCHEMA, "x"))
                    .isInstanceOf(expected);
            assertThatThrownBy(() -> converter.toConnectData("t", new byte[] {0, 0, 0, 0, 1, 0}))
                    .isInstanceOf(expected);
        } finally {
            server.stop(0);
        }
    }

    private static void roundTrip(String name) {
        Schema row = SchemaBuilder.struct()
                .name("db.Value")
                .optional()
                .field("small", Schema.INT16_SCHEMA)
                .field("price", Decimal.schema(2))
                .field("at", Timestamp.SCHEMA)
                .field("tags", SchemaBuilder.array(Schema.STRING_SCHEMA).build())
                .field(
                        "names",
                        SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA)
                                .build())
                .build();
        Schema envelope = SchemaBuilder.struct()
                .name("db.Envelope")
                .field("before", row)
                .field("after", row)
                .build();
        Struct after = new Struct(row)
                .put("small", (short) 3)
                .put("price", new BigDecimal("-1.50"))
                .put("at", new java.util.Date(-1001))
                .put("tags", List.of("a"))
                .put("names", Map.of(1, "b"));
        try (Plugins plugins = new Plugins(List.of());
                var loaded = plugins.create(plugins.any("io.confluent.connect." + name, null), Converter.class)) {
            Converter converter = loaded.instance();
            converter.configure(Map.of("schema.registry.url", "mock://" + name), false);
            Struct read = (Struct) converter
                    .toConnectData(
                            "t", converter.fromConnectData("t", envelope, new Struct(envelope).put("after", after)))
                    .value();
            assertThat(read.get("before")).isNull();
            row.fields()
                    .forEach(field -> assertThat(read.getStruct("after").get(field.name()))
                            .isEqualTo(after.get(field)));
            assertThatThrownBy(() -> converter.toConnectData("t", new byte[] {9}))
                    .isInstanceOf(DataException.class);
        }
    }
}
