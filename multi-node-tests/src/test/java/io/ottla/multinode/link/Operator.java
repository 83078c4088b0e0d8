package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.workload.ReplicaLogs;
import io.ottla.multinode.workload.Workload;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Runs {@code ottla mirror link} against one node. The link and its topic have the same name. */
record Operator(OttlaProcess node, String name) {
    static Operator link(OttlaProcess node, String name, String source, String... more) {
        Operator operator = new Operator(node, name);
        operator.command(
                        "create",
                        Stream.concat(Stream.of("--source", source, "--topics", name + ".*"), Stream.of(more))
                                .toArray(String[]::new))
                .output();
        return operator;
    }

    ClientProcess command(String verb, String... more) {
        return Ottla.run(Stream.concat(
                                Stream.of(
                                        "mirror",
                                        "link",
                                        verb,
                                        name,
                                        "--url",
                                        "http://" + node.addresses().http()),
                                Stream.of(more))
                        .toArray(String[]::new))
                .within(ClusterOfProcesses.WITHIN);
    }

    void awaitStatus(String... parts) {
        Awaitility.await("the status of " + name)
                .atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(command("status").output()).contains(parts));
    }

    void awaitCaughtUp() {
        Awaitility.await("the end of all lag and stalls of " + name)
                .atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(command("status").output())
                        .contains("MIRRORING", "would lose 0 offsets")
                        .doesNotContain("stalled"));
    }

    void promote() {
        awaitCaughtUp();
        assertThat(command("promote", "--all").output()).contains(name + ": writable");
    }

    /** Ends the work at the source, promotes, and checks the clients' history against both clusters. */
    void finish(Workload workload, Optional<ReplicaLogs> replicas) {
        workload.awaitProgress(500);
        workload.finish();
        promote();
        workload.checkMirror(node.bootstrap(), replicas);
    }
}
