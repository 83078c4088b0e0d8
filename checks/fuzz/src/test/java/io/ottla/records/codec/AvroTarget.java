package io.ottla.records.codec;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.schemas.UnfitData;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;

/**
 * An Avro value that the console or a command shows. The first byte chooses the schema.
 *
 * <p>Findings: an exception other than {@link UnfitData}; an accepted value that cannot be printed.
 */
public final class AvroTarget implements FuzzTarget {
    private record Sample(Schema schema, String value) {
        Sample(String schema, String value) {
            this(new Schema.Parser().parse(schema), value);
        }
    }

    private static final List<Sample> SAMPLES = List.of(
            new Sample("""
                    {"type": "record", "name": "Order", "fields": [
                      {"name": "id", "type": {"type": "string", "logicalType": "uuid"}},
                      {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
                      {"name": "day", "type": {"type": "int", "logicalType": "date"}},
                      {"name": "time", "type": {"type": "long", "logicalType": "time-micros"}},
                      {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
                      {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]}},
                      {"name": "hash", "type": {"type": "fixed", "name": "Hash", "size": 3}},
                      {"name": "notes", "type": {"type": "map", "values": ["null", "boolean", "float", "double", "long", "string"]}}]}
                    """, """
                    {"id": "123e4567-e89b-12d3-a456-426614174000", "price": 12.50, "day": "2026-01-02", "time": "10:15:30",
                     "at": "2026-01-02T10:15:30Z", "state": "PAID", "hash": "abc", "notes": {"a": true, "b": 1.5, "c": "x", "d": null}}
                    """),
            new Sample("""
                    {"type": "record", "name": "Tree", "fields": [
                      {"name": "children", "type": {"type": "array", "items": ["null", "Tree"]}}]}
                    """, "{\"children\": [null, {\"children\": []}]}"),
            new Sample("{\"type\": \"array\", \"items\": \"null\"}", "[null, null]"));

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Sample sample : SAMPLES) {
            seeds.add(FuzzTarget.input(
                    seeds.size(), AvroWriter.write(sample.schema(), JsonData.require(sample.value()))));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        Schema schema = SAMPLES.get(FuzzTarget.choice(input) % SAMPLES.size()).schema();
        try {
            JsonData.text(AvroReader.read(schema, FuzzTarget.content(input), DecodeLimit.OF_NODE));
            return true;
        } catch (UnfitData refused) {
            return false;
        }
    }
}
