package io.ottla.streams.operator;

import java.util.List;
import java.util.function.Function;

/** The stores behind a table, and how a task reads them. */
public record Lookup(List<String> stores, Function<OperatorContext, TableReader> reader, boolean versioned) {
    /** The reader for one task. */
    public TableReader open(OperatorContext context) {
        return reader.apply(context);
    }
}
