package org.apache.kafka.streams.processor.internals;

/** Named by the mock contexts' signatures. Unlike Kafka's, it has no methods: a store cannot send records through it. */
public interface RecordCollector {
    /** A context that is asked for its collector. */
    interface Supplier {
        /** The collector of the context's task. */
        RecordCollector recordCollector();
    }
}
