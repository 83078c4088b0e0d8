package io.ottla.streams.oracle;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorWrapper;
import org.apache.kafka.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.WrappedProcessorSupplier;
import org.apache.kafka.streams.state.StoreBuilder;

/** Lists the processors of a generated topology that a wrapper sees, each with the stores that it is shown. */
public final class WrapperScenario implements ProcessorWrapper {
    private static final String SEEN = "seen";

    private Map<String, Set<String>> seen;

    public static String run(int seed, String directory) {
        Map<String, Set<String>> seen = new TreeMap<>();
        Properties settings = OptimizerScenario.settings(seed, directory);
        settings.putAll(Map.of(
                "processor.wrapper.class",
                WrapperScenario.class,
                SEEN,
                seen,
                "topology.optimization",
                seed % 5 == 0 ? "all" : "none"));
        StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        try {
            new RandomTopology(new Random(seed * 0x9E3779B97F4A7C15L), builder)
                    .stream(1 + seed % 2).to("out");
            builder.build(settings);
        } catch (TopologyException refused) {
            return "refused";
        }
        return seen.toString();
    }

    @Override
    @SuppressWarnings("unchecked") // run() put the map there.
    public void configure(Map<String, ?> configs) {
        seen = (Map<String, Set<String>>) configs.get(SEEN);
    }

    @Override
    public <K, V, A, B> WrappedProcessorSupplier<K, V, A, B> wrapProcessorSupplier(
            String name, ProcessorSupplier<K, V, A, B> supplier) {
        note(name, supplier.stores());
        return ProcessorWrapper.asWrapped(supplier);
    }

    @Override
    public <K, V, R> WrappedFixedKeyProcessorSupplier<K, V, R> wrapFixedKeyProcessorSupplier(
            String name, FixedKeyProcessorSupplier<K, V, R> supplier) {
        note(name, supplier.stores());
        return ProcessorWrapper.asWrappedFixedKey(supplier);
    }

    private void note(String processor, Set<StoreBuilder<?>> stores) {
        seen.put(
                processor,
                new TreeSet<>(
                        stores == null
                                ? List.of()
                                : stores.stream().map(StoreBuilder::name).toList()));
    }
}
