package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;

/** The {@link KeyedLoad} on one node of Ottla, with more partitions, a slower disk or no fsync. */
public final class DurableLoad {
    private static final String USUAL = "48-partitions";
    private static final String WITHOUT_FSYNC = "without-fsync";

    /** A workload's partitions, and the milliseconds of an fsync if the disk is slowed. */
    private static final Pattern NAME = Pattern.compile("(\\d+)-(?:(\\d+)-ms|.*)");

    private final Run run;
    private final Path program;
    private final Path slowFlag;

    private DurableLoad(Run run) throws IOException {
        this.run = run;
        this.program = KeyedClient.compile(run);
        this.slowFlag = run.work("disk").resolve("slow");
    }

    public static void measure(Run run) throws Exception {
        List<String> workloads = run.workloads(
                USUAL,
                "48-" + WITHOUT_FSYNC,
                "48-2-ms",
                "48-20-ms",
                "500-20-ms",
                "1000-partitions",
                "1000-" + WITHOUT_FSYNC);
        DurableLoad load = new DurableLoad(run);
        try (Cluster ottla = run.cluster(Run.OTTLA, 1)
                .withVariable("LD_PRELOAD", load.compileSlowDisk().toString())
                .withVariable("SLOW_FSYNC", load.slowFlag.toString())
                .start()) {
            for (String workload : workloads) {
                load.measure(ottla, workload);
            }
        }
    }

    private Path compileSlowDisk() throws IOException {
        Path library = slowFlag.resolveSibling("slow_fsync.so");
        String source = Run.CHECKOUT.resolve("benchmarks/slow_fsync.c").toString();
        Child.complete(run.log("cc"), "cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source);
        return library;
    }

    private void measure(Cluster cluster, String workload) throws Exception {
        MatchResult name = NAME.matcher(workload).results().findFirst().orElseThrow();
        NewTopic topic = Clients.topic(workload, Integer.parseInt(name.group(1)), 1);
        if (workload.endsWith(WITHOUT_FSYNC)) {
            topic.configs().put("flush.messages", String.valueOf(Long.MAX_VALUE));
        }
        cluster.clients().create(topic);
        if (name.group(2) != null) {
            Files.write(slowFlag, new byte[Integer.parseInt(name.group(2))]);
        }
        try (KeyedClient client =
                new KeyedClient(run, program, cluster.clients().bootstrap(), workload)) {
            KeyedLoad load = new KeyedLoad(run, cluster.broker(), client, workload);
            KeyedLoad.measureAtUsualRate(run, List.of(load));
            if (workload.equals(USUAL) || workload.equals("48-" + WITHOUT_FSYNC)) {
                load.findHighestRate();
            }
        }
        Files.deleteIfExists(slowFlag);
    }
}
