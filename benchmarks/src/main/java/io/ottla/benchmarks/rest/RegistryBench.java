package io.ottla.benchmarks.rest;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Times schema registrations in a cluster: at one node, and at all nodes in turn. */
final class RegistryBench {
    private static final String TYPE = "application/vnd.schemaregistry.v1+json";

    private final List<URI> nodes;
    private int schemas;

    RegistryBench(List<URI> nodes) {
        this.nodes = nodes;
    }

    void measure(Run run, Broker cluster, int registrations) throws Exception {
        WarmUp.run(
                run,
                run.recorder(Run.OTTLA, "register"),
                () -> WarmUp.Cost.of(cluster, () -> {
                    register(nodes, registrations);
                    register(nodes.subList(0, 1), registrations);
                }));
        for (int round = 1; round <= run.rounds(3); round++) {
            record(run.recorder(Run.OTTLA, "register"), register(nodes.subList(0, 1), registrations));
            record(run.recorder(Run.OTTLA, "register-in-turn"), register(nodes, registrations));
        }
    }

    private static void record(Samples.Recorder recorder, long[] nanos) {
        Percentiles latencies = Percentiles.of(nanos);
        recorder.add("p50_ms", latencies.ms(50));
        recorder.add("p99_ms", latencies.ms(99));
        recorder.add("max_ms", latencies.ms(100));
    }

    /** One after another, each a new schema of a new subject; how long each took. */
    private long[] register(List<URI> at, int count) throws IOException {
        List<HttpConnection> connections = new ArrayList<>();
        for (URI node : at) {
            connections.add(new HttpConnection(node));
        }
        long[] nanos = new long[count];
        for (int i = 0; i < count; i++) {
            byte[] request = registration(schemas++);
            long begin = System.nanoTime();
            connections.get(i % connections.size()).exchange(request);
            nanos[i] = System.nanoTime() - begin;
        }
        for (HttpConnection connection : connections) {
            connection.close();
        }
        return nanos;
    }

    static byte[] registration(int number) {
        String schema = "{\\\"type\\\": \\\"record\\\", \\\"name\\\": \\\"Order" + number
                + "\\\", \\\"fields\\\": [{\\\"name\\\": \\\"id\\\", \\\"type\\\": \\\"long\\\"}]}";
        return HttpConnection.post(
                "/subjects/orders-" + number + "-value/versions",
                TYPE,
                ("{\"schema\": \"" + schema + "\"}").getBytes(StandardCharsets.UTF_8));
    }
}
