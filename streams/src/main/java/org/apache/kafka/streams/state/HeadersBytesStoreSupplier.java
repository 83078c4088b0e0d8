package org.apache.kafka.streams.state;

/** Marks a supplier whose stores keep headers, so that the DSL builds a store with headers on them. */
public interface HeadersBytesStoreSupplier {}
