package io.ottla.serdes.avro;

import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;

/** A value with the schema to write it with, for values that do not carry one: maps, unions and annotated primitives. */
public record AvroValue(Schema schema, Object datum) implements GenericContainer {
    @Override
    public Schema getSchema() {
        return schema;
    }
}
