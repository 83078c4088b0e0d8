package io.ottla.benchmarks.rest;

import ch.qos.logback.classic.Level;
import io.ottla.benchmarks.warm.Broker;
import io.ottla.benchmarks.warm.CpuTimes;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Measures the HTTP APIs of the nodes that rest.sh starts.
 *
 * <pre>
 *   RestBench records  ROUNDS HTTP NAME=BOOTSTRAP=PID RECORDS WARM_UP_LIMIT_S
 *   RestBench idle     ROUND HTTP PID STREAMS
 *   RestBench registry ROUNDS HTTP,HTTP,HTTP REGISTRATIONS
 * </pre>
 */
final class RestBench {
    private static final double MAX_COMPILER_SHARE = 0.1;

    private RestBench() {}

    public static void main(String[] arguments) throws Exception {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.WARN);
        int rounds = Integer.parseInt(arguments[1]);
        List<URI> nodes =
                Arrays.stream(arguments[2].split(",")).map(URI::create).toList();
        switch (arguments[0]) {
            case "records" ->
                records(
                        rounds,
                        nodes.get(0),
                        Broker.parse(arguments[3]),
                        Integer.parseInt(arguments[4]),
                        Integer.parseInt(arguments[5]));
            case "idle" ->
                new IdleStreams(nodes.get(0), Long.parseLong(arguments[3]), cluster(nodes.get(0)))
                        .measure(rounds, Integer.parseInt(arguments[4]));
            case "registry" -> registry(rounds, nodes, Integer.parseInt(arguments[3]));
            default -> throw new IllegalArgumentException("no part " + arguments[0]);
        }
    }

    private static void records(int rounds, URI http, Broker node, int count, int warmUpSeconds) throws Exception {
        int whole = Math.max(1, count / RecordsBench.BATCH) * RecordsBench.BATCH;
        RecordsBench bench = new RecordsBench(http, node.bootstrap(), cluster(http), whole);
        Rows.print(Rows.HTTP, "records", 0, "warmed_up", warmUp(bench, node, warmUpSeconds) ? 1 : 0);
        for (int round = 1; round <= rounds; round++) {
            for (var entry : bench.round(round).entrySet()) {
                RecordsBench.Rates rates = entry.getValue();
                Rows.print(Rows.HTTP, entry.getKey(), round, "records_per_s", rates.http());
                Rows.print(Rows.JAVA_CLIENT, entry.getKey(), round, "records_per_s", rates.javaClient());
            }
        }
    }

    /** Repeats rounds until the JIT compilers of the node and of this client are nearly idle; false if time ran out. */
    private static boolean warmUp(RecordsBench bench, Broker node, int seconds) throws Exception {
        String pid = Long.toString(ProcessHandle.current().pid());
        Broker client = new Broker("client", "", List.of(pid));
        long deadline = System.nanoTime() + seconds * 1_000_000_000L;
        for (int round = 1; System.nanoTime() < deadline; round++) {
            CpuTimes nodeBefore = CpuTimes.read(node, List.of());
            CpuTimes clientBefore = CpuTimes.read(client, List.of());
            System.err.println("warm-up: " + bench.round(round));
            if (isWarm(node, nodeBefore) && isWarm(client, clientBefore)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWarm(Broker process, CpuTimes before) throws Exception {
        CpuTimes used = CpuTimes.read(process, List.of()).since(before);
        return used.compiler() <= MAX_COMPILER_SHARE * used.broker();
    }

    private static void registry(int rounds, List<URI> nodes, int registrations) throws Exception {
        RegistryBench bench = new RegistryBench(nodes);
        bench.warmUp(registrations);
        for (int round = 1; round <= rounds; round++) {
            bench.round(round, registrations);
        }
    }

    /** The path of the cluster. */
    private static String cluster(URI http) throws Exception {
        try (HttpConnection connection = new HttpConnection(http)) {
            Matcher id = Pattern.compile("\"cluster_id\":\"([^\"]+)\"")
                    .matcher(connection.exchange(HttpConnection.get("/v3/clusters")));
            if (!id.find()) {
                throw new IllegalStateException("no cluster at " + http);
            }
            return "/v3/clusters/" + id.group(1);
        }
    }
}
