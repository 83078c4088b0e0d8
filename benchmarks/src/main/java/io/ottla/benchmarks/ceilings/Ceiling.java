package io.ottla.benchmarks.ceilings;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.NodeThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What limits one node, from the CPU of its threads. All times are for one unit of work. The threads of a pool with one queue share its
 * work evenly. Any other pool is full when its busiest thread is. The collector's pauses stop all threads, so they come on top.
 */
record Ceiling(List<Pool> pools, double pauseMicros) {

    private static final NodeThreads OTTLA = NodeThreads.of(BrokerSettings.defaults(), Ceilings.CORES, 1L << 30);

    /** The pools with one queue, and their threads. Kafka starts all of its threads, so they are counted: 0. */
    private static final Map<String, Integer> SHARED_QUEUES = Map.of(
            "data-plane-kafka-request-handler",
            0,
            "group-coordinator-event-processor",
            0,
            "ottla-flush",
            0,
            "ottla-ottla.http.produce-dispatcher",
            0,
            "ottla-akka.actor.default-dispatcher",
            OTTLA.actors(),
            "ottla-ottla.log-dir-dispatcher",
            OTTLA.partitions(),
            "ottla-ottla.network-dispatcher",
            OTTLA.network(),
            "kafka-producer-network-thread-ottla-rest-producer",
            OTTLA.producers(),
            // One round serves all records that wait, so more records lengthen this thread's rounds and never fill it.
            "ottla-write-ahead",
            Ceilings.CORES);

    /** Threads whose names differ only in numbers. {@code limitingMicros} is the part of the work that one of them must do. */
    record Pool(String name, double micros, double busiestMicros, double limitingMicros) {}

    /** From the microseconds of the threads, by their names. The JIT compilers and the flight recorder do not count. */
    static Ceiling of(Map<String, List<Double>> threads, long units) {
        Map<String, List<Double>> byPool = new TreeMap<>();
        threads.forEach((name, times) -> times.forEach(micros ->
                byPool.computeIfAbsent(poolOf(name), first -> new ArrayList<>()).add(micros / units)));
        List<Pool> pools = new ArrayList<>();
        double pauses = 0;
        for (Map.Entry<String, List<Double>> pool : byPool.entrySet()) {
            String name = pool.getKey();
            double sum = pool.getValue().stream().mapToDouble(one -> one).sum();
            double busiest =
                    pool.getValue().stream().mapToDouble(one -> one).max().orElseThrow();
            Integer width = SHARED_QUEUES.get(name);
            if (name.equals("VM-Thread") || name.equals("GC-Thread")) {
                pauses += sum / pool.getValue().size();
            } else if (!name.contains("CompilerThread") && !name.startsWith("JFR")) {
                double limiting = width == null
                        ? busiest
                        : sum / (width == 0 ? pool.getValue().size() : width);
                pools.add(new Pool(name, sum, busiest, limiting));
            }
        }
        return new Ceiling(pools, pauses);
    }

    static String poolOf(String thread) {
        return thread.replaceAll("[-#_]?\\b\\d+", "")
                .replaceAll("[^\\w.]+", "-")
                .replaceAll("-$", "");
    }

    double totalMicros() {
        return pools.stream().mapToDouble(Pool::micros).sum();
    }

    double busiestThreadMicros() {
        return pools.stream().mapToDouble(Pool::busiestMicros).max().orElseThrow();
    }

    /** The rate at which the first pool is full, or all cores are. */
    double perSecond() {
        return 1e6 / (limitingMicros() + pauseMicros);
    }

    private double limitingMicros() {
        return pools.stream().mapToDouble(Pool::limitingMicros).reduce(totalMicros() / Ceilings.CORES, Math::max);
    }

    /** The pools that take a twentieth of the CPU, or are at least half full at the ceiling. */
    List<Pool> mainPools() {
        return pools.stream()
                .filter(pool -> pool.micros() >= totalMicros() / 20 || pool.limitingMicros() >= limitingMicros() / 2)
                .toList();
    }
}
