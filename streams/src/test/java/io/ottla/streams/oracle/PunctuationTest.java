package io.ottla.streams.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Test;

/** Tests the scheduling of punctuations through the test driver. */
class PunctuationTest {
    @Test
    void missedIntervalsCauseOneCall() {
        List<Long> calls = new ArrayList<>();
        ProcessorSupplier<Object, Object, Object, Object> supplier =
                () -> new Processor<Object, Object, Object, Object>() {
                    @Override
                    public void init(ProcessorContext<Object, Object> context) {
                        context.schedule(Duration.ofMillis(10), PunctuationType.WALL_CLOCK_TIME, calls::add);
                    }

                    @Override
                    public void process(Record<Object, Object> record) {}
                };
        try (var driver = new TopologyTestDriver(
                new Topology()
                        .addSource("source", new StringDeserializer(), new StringDeserializer(), "in")
                        .addProcessor("timer", supplier, "source"),
                Instant.EPOCH)) {
            List.of(9, 26, 4, 1).forEach(ms -> driver.advanceWallClockTime(Duration.ofMillis(ms)));
        }
        assertThat(calls).containsExactly(35L, 40L);
    }
}
