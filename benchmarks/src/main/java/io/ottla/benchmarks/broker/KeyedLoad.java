package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * What services send: a few keyed records at a time, to many partitions, with {@code acks=all}. Two builds of Ottla run side by side, and
 * their samples alternate. Otherwise the products run one after the other, because idle nodes would take CPU from the measured ones.
 */
public final class KeyedLoad {
    static final int PARTITIONS = 48;
    private static final double P99_LIMIT_MS = 20;

    private final Run run;
    private final Broker broker;
    private final KeyedClient client;
    private final Samples.Recorder recorder;
    private final int rate;

    KeyedLoad(Run run, Broker broker, KeyedClient client, String workload) {
        this.run = run;
        this.broker = broker;
        this.client = client;
        recorder = run.recorder(broker.name(), workload);
        rate = run.size(broker.pids().size() == 1 ? 6_000 : 2_000, 200);
    }

    public static void measure(Run run) throws Exception {
        Path program = KeyedClient.compile(run);
        for (String workload : run.workloads("one-node", "three-nodes")) {
            int nodes = workload.equals("one-node") ? 1 : 3;
            if (nodes == 1 && !Run.isKafka(run.peerBroker())) {
                measure(run, program, workload, nodes, run.brokers(1));
            } else {
                for (String product : run.writingBrokers(1)) {
                    measure(run, program, workload, nodes, List.of(product));
                }
            }
        }
    }

    private static void measure(Run run, Path program, String workload, int nodes, List<String> products)
            throws Exception {
        List<Cluster> clusters = new ArrayList<>();
        List<KeyedLoad> loads = new ArrayList<>();
        for (String product : products) {
            Cluster cluster = run.cluster(product, nodes).start();
            clusters.add(cluster);
            String topic = cluster.clients().create(Clients.topic("keyed", PARTITIONS, nodes));
            KeyedClient client = new KeyedClient(run, program, cluster.clients().bootstrap(), topic);
            loads.add(new KeyedLoad(run, cluster.broker(), client, workload));
        }
        measureAtUsualRate(run, loads);
        for (KeyedLoad load : loads) {
            load.findHighestRate();
            load.client.close();
        }
        for (Cluster cluster : clusters) {
            cluster.close();
        }
    }

    static void measureAtUsualRate(Run run, List<KeyedLoad> loads) throws Exception {
        Map<Samples.Recorder, Callable<WarmUp.Cost>> warming = new LinkedHashMap<>();
        for (KeyedLoad load : loads) {
            load.client.run(PARTITIONS, Duration.ofSeconds(1)); // The group forms, and the producers get their ids.
            warming.put(load.recorder, () -> {
                Window window = load.window();
                return new WarmUp.Cost(
                        window.micros(window.used().broker()), window.used().compilerPercent());
            });
        }
        WarmUp.run(run, warming);
        for (int round = 1; round <= run.rounds(3); round++) {
            for (KeyedLoad load : loads) {
                load.sample();
            }
        }
    }

    private void sample() throws IOException {
        Window window = window();
        recorder.add("broker_cpu_us_per_record", window.micros(window.used().broker()));
        recorder.add("kernel_us_per_record", window.micros(window.used().kernel()));
        recorder.add("without_jit_us_per_record", window.micros(window.used().withoutCompiler()));
        recorder.add(
                "wake_ups_per_record",
                (double) window.wakeUps() / window.sample().records());
        recorder.add("p50_ms", window.sample().medianMs());
        recorder.add("p99_ms", window.sample().p99Ms());
        recorder.noise(window.used().othersPercent());
    }

    void findHighestRate() throws IOException {
        RateSearch search = new RateSearch(rate);
        while (!search.isDone()) {
            search.tried(holds(search.next()) || holds(search.next()));
        }
        recorder.add("highest_records_per_s", search.highest());
    }

    private boolean holds(long recordsPerSecond) throws IOException {
        return client.run(recordsPerSecond, length().dividedBy(2)).p99Ms() < P99_LIMIT_MS;
    }

    private Duration length() {
        return run.sample(5);
    }

    private Window window() throws IOException {
        List<Broker> ours = List.of(broker.plus(client.pid()));
        Map<Path, Long> wakeUps = broker.wakeUps();
        CpuTimes before = CpuTimes.read(broker, ours);
        KeyedClient.Sample sample = client.run(rate, length());
        return new Window(sample, CpuTimes.read(broker, ours).since(before), broker.wakeUpsSince(wakeUps));
    }

    private record Window(KeyedClient.Sample sample, CpuTimes used, long wakeUps) {
        double micros(double cpuSeconds) {
            return 1e6 * cpuSeconds / sample.records();
        }
    }
}
