package io.ottla.benchmarks.warm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Compares running brokers. Each workload is repeated until the brokers are warm and is then sampled in alternation. One
 * client JVM drives all brokers, so it is equally warm for each. Rows are appended to {@code PREFIX-NAME.raw.tsv}.
 * The name {@code floor} stands for a {@link FloorServer}.
 *
 * <pre>
 *   Comparison PREFIX WORKLOAD,... ROUNDS SAMPLE_MS WARM_UP_BUDGET_S NAME=BOOTSTRAP=PIDS...
 * </pre>
 */
final class Comparison {
    private static final String CPU_PER_GB = "broker_cpu_s_per_GB";
    private static final String COMPILER_PERCENT = "compiler_pct";
    private static final String OTHERS_PERCENT = "others_pct";
    private static final double MAX_OTHERS_PERCENT = 10;

    /** For one warm sample. The last attempt counts, disturbed or not. */
    private static final int MAX_ATTEMPTS = 3;

    /** Time for a broker to delete a topic's files before the next sample. */
    private static final long CLEAN_UP_MS = 600;

    /** The measured part of a sample; see {@link Load#run}. */
    private interface Timed {
        long run(long deadline, Map<String, Double> metrics) throws Exception;
    }

    private final String prefix;
    private final long sampleNanos;
    private final List<Broker> brokers;
    private int topics;

    private Comparison(String prefix, long sampleNanos, List<Broker> brokers) {
        this.prefix = prefix;
        this.sampleNanos = sampleNanos;
        this.brokers = brokers;
    }

    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        List<Workload> workloads =
                Stream.of(arguments[1].split(",")).map(Workload::named).toList();
        List<Broker> brokers = Stream.of(arguments).skip(5).map(Broker::parse).toList();
        Comparison comparison = new Comparison(arguments[0], Long.parseLong(arguments[3]) * 1_000_000, brokers);
        long budget = Long.parseLong(arguments[4]) * 1_000_000_000;
        boolean cold = budget == 0;
        for (int i = 0; i < workloads.size(); i++) {
            if (!cold) {
                // Early workloads may take more than an equal share: they warm up code that the later ones use too.
                long start = System.nanoTime();
                comparison.warmUp(workloads.get(i), start + budget * 2 / (workloads.size() - i + 1));
                budget -= System.nanoTime() - start;
            }
            comparison.measure(workloads.get(i), Integer.parseInt(arguments[2]), cold ? 1 : MAX_ATTEMPTS);
        }
    }

    private void warmUp(Workload workload, long deadline) throws Exception {
        Map<Broker, WarmUp> warming = new LinkedHashMap<>();
        brokers.forEach(broker -> warming.put(broker, new WarmUp()));
        while (!warming.isEmpty() && System.nanoTime() < deadline) {
            for (Map.Entry<Broker, WarmUp> entry : warming.entrySet()) {
                Map<String, Double> metrics = sample(entry.getKey(), workload, "warm-up");
                entry.getValue().add(metrics.get(CPU_PER_GB), metrics.get(COMPILER_PERCENT));
            }
            warming.values().removeIf(WarmUp::isDone);
        }
        for (Broker broker : brokers) {
            write(broker, workload, 0, Map.of("warmed_up", warming.containsKey(broker) ? 0.0 : 1.0));
        }
    }

    private void measure(Workload workload, int rounds, int attempts) throws Exception {
        List<Broker> order = new ArrayList<>(brokers);
        for (int round = 1; round <= rounds; round++) {
            for (Broker broker : order) {
                Map<String, Double> metrics = sample(broker, workload, "round " + round);
                for (int attempt = 1; attempt < attempts && isDisturbed(metrics); attempt++) {
                    metrics = sample(broker, workload, "round " + round + " again");
                    write(broker, workload, 0, Map.of("repeated", 1.0));
                }
                write(broker, workload, round, metrics);
            }
            Collections.reverse(order);
        }
    }

    /** A burst of compilation or of other work says nothing about the warm broker. */
    private static boolean isDisturbed(Map<String, Double> metrics) {
        return metrics.get(COMPILER_PERCENT) > WarmUp.MAX_COMPILER_PERCENT
                || metrics.get(OTHERS_PERCENT) > MAX_OTHERS_PERCENT;
    }

    private Map<String, Double> sample(Broker broker, Workload workload, String phase) throws Exception {
        Map<String, Double> metrics =
                broker.name().equals("floor") ? sampleFloor(broker, workload) : sampleBroker(broker, workload);
        StringBuilder line = new StringBuilder(workload.name() + " " + phase + " " + broker.name() + ":");
        metrics.forEach((metric, value) -> line.append(" %s=%.2f".formatted(metric, value)));
        System.err.println(line);
        Thread.sleep(CLEAN_UP_MS);
        return metrics;
    }

    private Map<String, Double> sampleFloor(Broker floor, Workload workload) throws Exception {
        try (FloorLoad load = new FloorLoad(floor.bootstrap(), workload)) {
            return time(floor, workload, (deadline, metrics) -> load.run(deadline) / workload.recordBytes());
        }
    }

    private Map<String, Double> sampleBroker(Broker broker, Workload workload) throws Exception {
        String topic = "sample-" + topics++;
        short replicas = (short) broker.pids().size();
        NewTopic newTopic = new NewTopic(topic, workload.partitions(), replicas)
                .configs(Map.of("min.insync.replicas", replicas > 1 ? "2" : "1"));
        Map<String, Double> metrics;
        try (Admin admin = Admin.create(ClientSettings.of(broker.bootstrap()))) {
            admin.createTopics(List.of(newTopic)).all().get();
            try (Load load = new Load(broker.bootstrap(), topic, workload)) {
                load.prepare();
                metrics = time(broker, workload, load::run);
            }
            admin.deleteTopics(List.of(topic)).all().get();
        }
        return metrics;
    }

    private Map<String, Double> time(Broker broker, Workload workload, Timed load) throws Exception {
        Map<String, Double> metrics = new LinkedHashMap<>();
        CpuTimes before = CpuTimes.read(broker, brokers);
        long start = System.nanoTime();
        long records = load.run(start + sampleNanos, metrics);
        double seconds = (System.nanoTime() - start) / 1e9;
        CpuTimes used = CpuTimes.read(broker, brokers).since(before);
        metrics.put("records_per_s", records / seconds);
        metrics.put(CPU_PER_GB, used.broker() / (records * workload.recordBytes() / 1e9));
        metrics.put("rss_MiB", broker.residentMiB());
        metrics.put(COMPILER_PERCENT, 100 * used.compiler() / used.broker());
        metrics.put(OTHERS_PERCENT, 100 * used.others() / used.machine());
        return metrics;
    }

    private void write(Broker broker, Workload workload, int round, Map<String, Double> metrics) throws IOException {
        StringBuilder rows = new StringBuilder();
        metrics.forEach((metric, value) ->
                rows.append("%s\t%s\t%d\t%s\t%.4f\n".formatted(broker.name(), workload.name(), round, metric, value)));
        Path file = Path.of(prefix + "-" + broker.name() + ".raw.tsv");
        Files.writeString(file, rows, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
