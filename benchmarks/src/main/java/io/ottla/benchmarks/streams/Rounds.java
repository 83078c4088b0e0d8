package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.results.Regressions;
import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the libraries under one workload. Each has one JVM, in which every round starts an instance with a new application id
 * on the same input. The JVMs are warmed up, and then measured in alternation.
 */
final class Rounds {

    private record Round(Map<String, Double> metrics, double noisePercent) {
        boolean isWarm() {
            return metrics.get(Regressions.JIT_PERCENT) <= CpuTimes.MAX_COMPILER_PERCENT;
        }

        WarmUp.Cost cost() {
            double cpu = metrics.containsKey("cpu_s") ? metrics.get("cpu_s") : metrics.get("cpu_s_per_million");
            return new WarmUp.Cost(cpu, metrics.get(Regressions.JIT_PERCENT));
        }
    }

    private final Run run;
    private final Libraries libraries;
    private final String workload;
    private final long records;
    private final int rounds;
    private final List<ApplicationProcess> applications = new ArrayList<>();

    private int started;

    Rounds(Run run, Libraries libraries, String workload, long records) {
        this.run = run;
        this.libraries = libraries;
        this.workload = workload;
        this.records = records;
        this.rounds = run.rounds(3);
    }

    void compare() throws Exception {
        try {
            for (String product : Libraries.PRODUCTS) {
                applications.add(libraries.launch(product, workload, workload));
            }
            warmUp();
            measure();
        } finally {
            applications.forEach(ApplicationProcess::close);
        }
    }

    private void warmUp() throws Exception {
        Map<Samples.Recorder, Callable<WarmUp.Cost>> samples = new LinkedHashMap<>();
        for (ApplicationProcess application : applications) {
            samples.put(
                    run.recorder(application.product(), workload),
                    () -> round(application).cost());
        }
        WarmUp.run(run, samples);
    }

    /** A library counts as warm if most of its measured rounds were. */
    private void measure() throws Exception {
        List<ApplicationProcess> order = new ArrayList<>(applications);
        Map<String, Integer> coldRounds = new HashMap<>();
        for (int number = 1; number <= rounds; number++) {
            for (ApplicationProcess application : order) {
                Round round = round(application);
                Samples.Recorder recorder = run.recorder(application.product(), workload);
                round.metrics().forEach(recorder::add);
                recorder.noise(round.noisePercent());
                if (!round.isWarm() && 2 * coldRounds.merge(application.product(), 1, Integer::sum) >= rounds) {
                    recorder.notWarm();
                }
            }
            Collections.reverse(order);
        }
    }

    private Round round(ApplicationProcess application) throws Exception {
        String id = application.product() + "-" + workload + "-" + ++started;
        if (workload.equals(Topologies.RESTORE)) {
            commitAllState(id);
        } else {
            libraries.create(id + "-out");
        }
        Broker all = libraries.node();
        for (ApplicationProcess each : applications) {
            all = all.plus(each.process().pid());
        }
        Duration sample = run.sample(3);
        Map<String, Double> metrics = new LinkedHashMap<>();
        CpuTimes before = CpuTimes.read(all, List.of(all));
        TimeLimit.run("round " + id, sample.plusMinutes(3), () -> {
            application.start(id);
            metrics.putAll(application.measure(records, sample));
            application.stop();
        });
        double noise = CpuTimes.read(all, List.of(all)).since(before).othersPercent();
        libraries.deleteTopicsOf(id);
        return new Round(metrics, noise);
    }

    /** A table is restored from its own topic as far as the group has committed. */
    private void commitAllState(String group) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        Load.partitions(Topologies.STATE).forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        try (Admin admin = libraries.node().clients().admin()) {
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            admin.listOffsets(latest)
                    .all()
                    .get()
                    .forEach((partition, end) -> ends.put(partition, new OffsetAndMetadata(end.offset())));
            admin.alterConsumerGroupOffsets(group, ends).all().get();
        }
    }
}
