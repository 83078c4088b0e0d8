package io.ottla.benchmarks.streams;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.processor.StateRestoreListener;

/**
 * The measured application, which runs on either library. Arguments: workload, bootstrap.servers, state.dir. It answers each
 * command on its input with one line, and ends with its input. {@link ApplicationProcess} describes the commands.
 */
public final class Application {
    static final String READY = "ready";

    private static final String DONE = "done";
    private static final long POLL_MS = 5;
    /** The longest time between the first record and the start of a sample. */
    private static final Duration SETTLING = Duration.ofMillis(500);

    private final String workload;
    private final KafkaStreams streams;
    private final AtomicLong seen = new AtomicLong();
    private final Restored restored = new Restored();
    private final Usage atStart;

    private Application(String workload, String id, String bootstrap, String stateDirectory) throws IOException {
        this.workload = workload;
        Properties settings = new Properties();
        settings.put("application.id", id);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("state.dir", stateDirectory);
        settings.put("commit.interval.ms", 1000);
        settings.put("num.standby.replicas", workload.equals(Topologies.FAILOVER) ? 1 : 0);
        // The smallest allowed value. By default an uneven first assignment can last 10 minutes.
        settings.put("probing.rebalance.interval.ms", 60_000);
        // This makes a table's topic its changelog, so that every application id restores from the same topic.
        settings.put("topology.optimization", workload.equals(Topologies.RESTORE) ? "all" : "none");
        if (workload.equals(Topologies.RESTART)) {
            settings.put("processing.guarantee", "exactly_once_v2");
            settings.put("enable.transactional.statestores", true);
            // The successor need not wait for the end of its predecessor's session.
            settings.put("group.instance.id", "only");
        }
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.ByteArraySerde.class);
        // Only the one stream thread counts, so it needs no atomic increment.
        Runnable count = () -> seen.lazySet(seen.get() + 1);
        streams = new KafkaStreams(Topologies.of(workload, id, count).build(settings), settings);
        streams.setGlobalStateRestoreListener(restored);
        streams.setUncaughtExceptionHandler(failure -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
            return null;
        });
        atStart = Usage.now();
        streams.start();
    }

    public static void main(String[] arguments) {
        try {
            converse(arguments[0], arguments[1], arguments[2]);
            Runtime.getRuntime().halt(0);
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void converse(String workload, String bootstrap, String stateDirectory) throws Exception {
        LiveMemory memory = new LiveMemory();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Application running = null;
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            if (words[0].equals("start")) {
                running = new Application(workload, words[1], bootstrap, stateDirectory);
                System.out.println(DONE);
            } else {
                System.out.println(running.answer(words, memory));
            }
        }
    }

    private String answer(String[] words, LiveMemory memory) throws Exception {
        switch (words[0]) {
            case "measure" -> {
                long records = Long.parseLong(words[1]);
                return workload.equals(Topologies.RESTORE)
                        ? restoration(records)
                        : speed(records, Duration.ofMillis(Long.parseLong(words[2]))) + " " + memory.metrics();
            }
            case "between" -> {
                await(Long.parseLong(words[1]), Duration.ofDays(1));
                return speedUntil(Long.parseLong(words[2]), Duration.ofDays(1)) + " " + memory.metrics();
            }
            case "readiness" -> {
                try {
                    return readiness(streams);
                } catch (RuntimeException e) {
                    return e.toString().replace('\n', ' ');
                }
            }
            case "await" -> await(Long.parseLong(words[1]), Duration.ofDays(1));
            case "close" -> {
                streams.close();
                streams.cleanUp();
            }
            default -> throw new IllegalArgumentException("No command " + words[0]);
        }
        return DONE;
    }

    /** Leaves out the last tenth of the backlog, so that the buffers are still full when the memory is measured. */
    private String speed(long backlog, Duration limit) throws IOException, InterruptedException {
        await(1, Duration.ofDays(1));
        await(backlog / 10, SETTLING);
        return speedUntil(backlog - backlog / 10, limit);
    }

    private String speedUntil(long last, Duration limit) throws IOException, InterruptedException {
        long first = seen.get();
        Usage before = Usage.now();
        await(last, limit);
        // The backlog of a smoke run can be gone before the sample begins.
        long records = Math.max(1, seen.get() - first);
        Usage used = Usage.now().since(before);
        return "records_per_s=" + records / used.seconds() + " cpu_s_per_million=" + used.cpuSeconds() * 1e6 / records
                + " " + used.compilerMetric();
    }

    private String restoration(long records) throws IOException, InterruptedException {
        restored.partitions.await();
        while (streams.state() != KafkaStreams.State.RUNNING) {
            Thread.sleep(POLL_MS);
        }
        Usage used = Usage.now().since(atStart);
        if (restored.records.get() != records) {
            throw new IllegalStateException(restored.records + " of " + records + " records were restored");
        }
        return "restore_s=" + used.seconds() + " cpu_s=" + used.cpuSeconds() + " " + used.compilerMetric();
    }

    private void await(long records, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (seen.get() < records && System.nanoTime() < deadline) {
            Thread.sleep(POLL_MS);
        }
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

    private static final class Restored implements StateRestoreListener {
        final CountDownLatch partitions = new CountDownLatch(Load.PARTITIONS);
        final AtomicLong records = new AtomicLong();

        @Override
        public void onRestoreStart(TopicPartition partition, String store, long startOffset, long endOffset) {}

        @Override
        public void onBatchRestored(TopicPartition partition, String store, long endOffset, long count) {}

        @Override
        public void onRestoreEnd(TopicPartition partition, String store, long count) {
            records.addAndGet(count);
            partitions.countDown();
        }
    }
}
