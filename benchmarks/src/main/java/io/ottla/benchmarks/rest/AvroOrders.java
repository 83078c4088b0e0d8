package io.ottla.benchmarks.rest;

import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.serdes.avro.AvroDeserializer;
import io.ottla.serdes.avro.AvroSerializer;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** An order of about 1 KiB in Avro, with 45 values. The Java clients write and read it as a generic record. */
record AvroOrders(URI registry) {
    private static final int LINES = 10;
    private static final Schema SCHEMA = new Schema.Parser().parse("""
            {"type": "record", "name": "Order", "fields": [
              {"name": "id", "type": "long"},
              {"name": "customer", "type": "string"},
              {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
              {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["OPEN", "PAID"]}},
              {"name": "note", "type": ["null", "string"]},
              {"name": "lines", "type": {"type": "array", "items": {"type": "record", "name": "Line", "fields": [
                {"name": "sku", "type": "string"}, {"name": "title", "type": "string"},
                {"name": "count", "type": "int"}, {"name": "price", "type": "double"}]}}}]}
            """);

    /** The order in Avro's JSON encoding. */
    String json() {
        String line =
                "{\"sku\":\"TEA-0042-500\",\"title\":\"" + "oolong ".repeat(10) + "\",\"count\":3,\"price\":19.99}";
        return "{\"id\":123456789,\"customer\":\"alice@example.com\",\"at\":1766744130123,\"state\":\"PAID\",\"note\":{\"string\":\""
                + "note ".repeat(10) + "\"},\"lines\":[" + (line + ",").repeat(LINES - 1) + line + "]}";
    }

    /** The member of a request of version 2 that has the schema, with its comma. */
    String schemaField() {
        return "\"value_schema\":" + TextNode.valueOf(SCHEMA.toString()) + ",";
    }

    Object record() throws IOException {
        return new GenericDatumReader<>(SCHEMA).read(null, DecoderFactory.get().jsonDecoder(SCHEMA, json()));
    }

    Serializer<Object> serializer() {
        Serializer<Object> serializer = new AvroSerializer<>();
        serializer.configure(Map.of("schema.registry.url", registry.toString()), false);
        return serializer;
    }

    Deserializer<Object> deserializer() {
        Deserializer<Object> deserializer = new AvroDeserializer<>();
        deserializer.configure(Map.of("schema.registry.url", registry.toString()), false);
        return deserializer;
    }
}
