package io.ottla.streams.topology;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Test;

class GraphTest {
    @Test
    void aGlobalStoreCannotBeConnectedToAProcessor() {
        ProcessorSupplier<Object, Object, Void, Void> reader = () -> new Processor<Object, Object, Void, Void>() {
            @Override
            public void process(Record<Object, Object> record) {}
        };
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("rates", Materialized.as("store"));
        builder.stream("orders").process(reader, "store");
        assertThatThrownBy(() -> builder.build())
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("store is global");
    }
}
