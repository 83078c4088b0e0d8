package org.apache.kafka.streams.kstream;

/** Joins a record with a row of a global table, and sees the keys of both. It must not change the keys. */
@FunctionalInterface
public interface ValueJoinerWithStreamAndMappedKey<StreamKey, TableKey, StreamValue, TableValue, VOut> {
    VOut apply(StreamKey streamKey, TableKey tableKey, StreamValue streamValue, TableValue tableValue);
}
