package io.ottla.benchmarks.rest;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Looks 50 schemas up by id over four connections, and checks every response. Connections are kept alive, without pipelining. */
final class Lookups {
    private static final int CONNECTIONS = 4;
    private static final int SCHEMAS = 50;

    private record Lookup(byte[] request, String expected) {}

    private record Sample(long count, double ms, CpuTimes used) {}

    private final Cluster node;
    private final List<Lookup> lookups = new ArrayList<>();

    Lookups(Cluster node) throws IOException {
        this.node = node;
        try (HttpConnection connection = new HttpConnection(node.http(1))) {
            for (int number = 0; number < SCHEMAS; number++) {
                int id = new ObjectMapper()
                        .readTree(connection.exchange(RegistryBench.registration(number)))
                        .get("id")
                        .asInt();
                byte[] request = HttpConnection.get("/schemas/ids/" + id);
                lookups.add(new Lookup(request, connection.exchange(request)));
            }
        }
    }

    void measure(Run run) throws Exception {
        Samples.Recorder recorder = run.recorder(Run.OTTLA, "lookup");
        WarmUp.run(run, recorder, () -> {
            Sample sample = sample(run.sample(2));
            return new WarmUp.Cost(
                    sample.used().broker() / sample.count(), sample.used().compilerPercent());
        });
        for (int round = 1; round <= run.rounds(3); round++) {
            Sample sample = sample(run.sample(2));
            recorder.add("lookups_per_s", 1000 * sample.count() / sample.ms());
            recorder.add("broker_cpu_ms_per_op", 1000 * sample.used().broker() / sample.count());
            recorder.noise(sample.used().othersPercent());
        }
    }

    private Sample sample(Duration length) throws Exception {
        Broker broker = node.broker();
        ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
        try {
            CpuTimes before = CpuTimes.read(broker, List.of(broker));
            long start = System.nanoTime();
            Callable<Long> client = () -> lookUpUntil(start + length.toNanos());
            long count = 0;
            for (Future<Long> done : threads.invokeAll(Collections.nCopies(CONNECTIONS, client))) {
                count += done.get();
            }
            return new Sample(
                    count,
                    TimeLimit.msSince(start),
                    CpuTimes.read(broker, List.of(broker)).since(before));
        } finally {
            threads.shutdownNow();
        }
    }

    private long lookUpUntil(long deadline) throws IOException {
        long count = 0;
        try (HttpConnection connection = new HttpConnection(node.http(1))) {
            do {
                Lookup lookup = lookups.get((int) (count++ % SCHEMAS));
                String answer = connection.exchange(lookup.request());
                if (!answer.equals(lookup.expected())) {
                    throw new IOException("expected " + lookup.expected() + ", but received " + answer);
                }
            } while (System.nanoTime() < deadline);
        }
        return count;
    }
}
