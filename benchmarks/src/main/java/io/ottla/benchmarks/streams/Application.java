package io.ottla.benchmarks.streams;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * The measured application, which runs on either library. Arguments: workload, application id, bootstrap.servers, state.dir, records.
 * It answers each line of input with its readiness for a failover, and ends with its input.
 */
public final class Application {
    static final String READY = "ready";

    private final long records;
    private long seen;
    private long startNs;
    private long startCpuNs;

    private Application(long records) {
        this.records = records;
    }

    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.put("application.id", arguments[1]);
        settings.put("bootstrap.servers", arguments[2]);
        settings.put("state.dir", arguments[3]);
        settings.put("commit.interval.ms", 1000);
        settings.put("num.standby.replicas", arguments[0].equals("failover") ? 1 : 0);
        // The smallest allowed value. By default an uneven first assignment can last 10 minutes.
        settings.put("probing.rebalance.interval.ms", 60_000);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.ByteArraySerde.class);
        KafkaStreams streams = new KafkaStreams(
                new Application(Long.parseLong(arguments[4])).topology(arguments[0], arguments[1]), settings);
        streams.setUncaughtExceptionHandler(failure -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
            return null;
        });
        streams.start();
        while (System.in.read() >= 0) {
            try {
                System.out.println(readiness(streams));
            } catch (RuntimeException e) {
                System.out.println(e.toString().replace('\n', ' '));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    /** Counts copies by their lags, because Kafka Streams updates its list of standbys only when a thread starts running. */
    private static String readiness(KafkaStreams streams) {
        KafkaStreams.State state = streams.state();
        if (state != KafkaStreams.State.RUNNING) {
            return state.name();
        }
        int active = streams.metadataForLocalThreads().stream()
                .mapToInt(thread -> thread.activeTasks().size())
                .sum();
        LongSummaryStatistics lags = streams.allLocalStorePartitionLags().values().stream()
                .flatMap(store -> store.values().stream())
                .mapToLong(lag -> lag.offsetLag())
                .summaryStatistics();
        return active > 0 && lags.getCount() == Load.PARTITIONS && lags.getMax() < 1000
                ? READY
                : active + " active tasks, " + lags.getCount() + " stores, " + lags.getSum() + " records behind";
    }

    private Topology topology(String workload, String id) {
        StreamsBuilder builder = new StreamsBuilder();
        String output = id + "-out";
        if (workload.equals("failover")) {
            builder.<String, byte[]>stream(id + "-in")
                    .toTable(Materialized.<String, byte[], KeyValueStore<Bytes, byte[]>>as("state")
                            .withCachingDisabled())
                    .toStream()
                    .mapValues(value -> new byte[1])
                    .to(output);
            return builder.build();
        }
        KStream<String, byte[]> input = builder.<String, byte[]>stream("input").peek((key, value) -> count());
        Produced<String, Long> counts = Produced.with(Serdes.String(), Serdes.Long());
        switch (workload) {
            case "map" -> input.mapValues(value -> value.clone()).to(output);
            case "count" -> input.groupByKey().count().toStream().to(output, counts);
            case "window" ->
                input.groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                        .count()
                        .<String>toStream((window, count) -> window.key())
                        .to(output, counts);
            case "join" ->
                input.join(builder.<String, byte[]>table("table"), (byte[] value, byte[] row) -> row)
                        .to(output);
            default -> throw new IllegalArgumentException("No workload " + workload);
        }
        return builder.build();
    }

    /** Prints records per second and CPU seconds per million records. The first third warms up. */
    private void count() {
        seen++;
        if (seen == records / 3) {
            startNs = System.nanoTime();
            startCpuNs = cpuNs();
        } else if (seen == records) {
            double measured = records - records / 3;
            System.out.println(
                    measured * 1e9 / (System.nanoTime() - startNs) + " " + (cpuNs() - startCpuNs) / 1e3 / measured);
        }
    }

    private static long cpuNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
