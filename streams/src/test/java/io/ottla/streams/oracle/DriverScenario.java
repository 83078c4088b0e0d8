package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Uses the test driver as applications' tests do, beyond piping good records. The seed is max.task.idle.ms. */
public final class DriverScenario {
    private DriverScenario() {}

    public static List<String> run(int seed, String directory) {
        Properties settings = new Properties();
        settings.setProperty("state.dir", directory);
        settings.setProperty("max.task.idle.ms", Integer.toString(seed));
        List<String> seen = new ArrayList<>();
        TestOutputTopic<String, Long> out;
        try (var driver = new TopologyTestDriver(topology(), settings)) {
            out = driver.createOutputTopic("out", new StringDeserializer(), new LongDeserializer());
            var left = driver.createInputTopic("left", new StringSerializer(), new LongSerializer());
            var right = driver.createInputTopic("right", new StringSerializer(), new LongSerializer());
            var unreadable = driver.createInputTopic("left", new StringSerializer(), new StringSerializer());
            seen.add(left + " " + out + " "
                    + new TreeSet<>(driver.getAllStateStores().keySet()));
            seen.add(failureOf(() -> unreadable.pipeInput("key", "bad")));

            left.pipeInput("late", 1L, 200L);
            seen.add(out.readKeyValuesToList().toString());
            right.pipeInput("early", 2L, 100L);
            seen.add(out.readKeyValuesToList().toString());
            driver.advanceWallClockTime(Duration.ofMillis(seed));
            seen.add(out.readKeyValuesToList().toString());
            seen.add(failureOf(() -> driver.getStateStore("used")));
        }
        seen.add(out.readKeyValuesToList().toString());
        return seen;
    }

    private static String failureOf(Runnable action) {
        try {
            action.run();
            return "none";
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }

    private static Topology topology() {
        ProcessorSupplier<String, Long, String, Long> forwarding = ForwardsOnClose::new;
        return new Topology()
                .addSource("source", new StringDeserializer(), new LongDeserializer(), "left", "right")
                .addProcessor("forward", forwarding, "source")
                .addSink("sink", "out", new StringSerializer(), new LongSerializer(), "forward")
                .addStateStore(store("used"), "forward")
                .addStateStore(store("unused"));
    }

    private static StoreBuilder<?> store(String name) {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.Long());
    }

    private static final class ForwardsOnClose extends ContextualProcessor<String, Long, String, Long> {
        @Override
        public void process(Record<String, Long> record) {
            context().forward(record);
        }

        @Override
        public void close() {
            context().forward(new Record<>("closed", 0L, 300));
        }
    }
}
