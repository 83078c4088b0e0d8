package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Large batches, until the disk has them all. The page cache hides the disk from a shorter sample of a broker that does no fsync. */
public final class Sustained {
    private final Broker broker;
    private final List<Broker> all;
    private final Workload workload;

    private record Sample(long records, double gigabytes, double ms, CpuTimes used) {}

    private Sustained(Broker broker, List<Broker> all, Workload workload) {
        this.broker = broker;
        this.all = all;
        this.workload = workload;
    }

    /** The brokers run at once, and their samples alternate. */
    public static void measure(Run run) throws Exception {
        long bytes = run.size(8_000, 50) * 1_000_000L;
        run.requireFreeBytes(2 * bytes);
        List<Broker> brokers = new ArrayList<>();
        for (String product : run.writingBrokers(1)) {
            brokers.add(run.cluster(product, 1, Cluster.SAMPLING).start().broker());
        }
        for (String name : run.workloads("1-partition", "12-partitions")) {
            List<Sustained> loads = brokers.stream()
                    .map(broker -> new Sustained(broker, brokers, Workload.named(name)))
                    .toList();
            for (Sustained load : loads) {
                WarmUp.run(
                        run,
                        load.recorder(run),
                        () -> WarmUp.Cost.of(load.sample(bytes / 16).used()));
            }
            for (int round = 1; round <= run.rounds(3); round++) {
                for (Sustained load : round % 2 == 1 ? loads : loads.reversed()) {
                    record(load.recorder(run), load.sample(bytes));
                }
            }
        }
    }

    private Samples.Recorder recorder(Run run) {
        return run.recorder(broker.name(), workload.name());
    }

    /** The kernel's threads write back what a broker does not force itself. That is a part of the cost. */
    private static void record(Samples.Recorder recorder, Sample sample) {
        recorder.add("records_per_s", 1000 * sample.records() / sample.ms());
        recorder.add("broker_cpu_s_per_GB", sample.used().broker() / sample.gigabytes());
        recorder.add(
                "with_kernel_cpu_s_per_GB",
                (sample.used().broker() + sample.used().kernel()) / sample.gigabytes());
        recorder.noise(sample.used().othersPercent());
    }

    private Sample sample(long bytes) throws Exception {
        String topic = broker.clients().create(Clients.topic("sample-" + System.nanoTime(), workload.partitions(), 1));
        Sample sample;
        try (Load load = new Load(broker.clients(), topic, workload)) {
            load.prepare();
            Machine.sync();
            CpuTimes before = CpuTimes.read(broker, all);
            long start = System.nanoTime();
            long records = load.produce(Long.MAX_VALUE, bytes);
            Machine.sync();
            sample = new Sample(
                    records,
                    records * workload.recordBytes() / 1e9,
                    TimeLimit.msSince(start),
                    CpuTimes.read(broker, all).since(before));
        }
        broker.clients().delete(List.of(topic));
        Machine.awaitQuiet(Duration.ofSeconds(10));
        return sample;
    }
}
