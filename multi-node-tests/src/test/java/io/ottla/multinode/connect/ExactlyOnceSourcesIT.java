package io.ottla.multinode.connect;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three exactly-once sources on three nodes, each of which is killed in turn. */
@Tag("long")
@Tag("part:connect")
class ExactlyOnceSourcesIT {
    @RegisterExtension
    static final ClusterExtension NODES = ClusterExtension.with(
            3,
            settings -> settings.with("ottla.connect.exactly.once.source.support", "enabled")
                    .with("default.replication.factor", "3")
                    .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter"));

    @Test
    void copiesEachLineOnce(@TempDir Path dir) throws IOException {
        ClusterOfProcesses cluster = NODES.cluster();
        for (OttlaProcess node : cluster.nodes()) {
            Plugins.installFileConnectors(Plugins.of(node));
        }
        List<FileCopy> copies = List.of(
                start(dir, "poll"),
                start(dir, "interval", "transaction.boundary=interval", "transaction.boundary.interval.ms=2000"),
                start(dir, "own-offsets", "offsets.storage.topic=offsets"));
        append(copies, "first");
        compare(copies);
        for (OttlaProcess node : cluster.nodes()) {
            TableCopy.awaitInternalTopicsInSync(cluster);
            cluster.awaitAllInSync("offsets");
            copies.forEach(copy -> cluster.awaitAllInSync(copy.topic()));
            append(copies, "before " + node.bootstrap());
            node.kill9();
            append(copies, "after " + node.bootstrap());
            compare(copies);
            node.restart();
            copies.forEach(copy -> new ConnectClient(node.addresses().http()).awaitHealthy(copy.topic()));
        }
    }

    private static FileCopy start(Path dir, String name, String... settings) throws IOException {
        ClusterOfProcesses cluster = NODES.cluster();
        JavaClients.createTopic(cluster.bootstrap(), new NewTopic(name, 1, (short) 3));
        FileCopy copy = new FileCopy(cluster.bootstrap(), name, Files.createFile(dir.resolve(name)));
        new ConnectClient(cluster.node(1).addresses().http()).create(name, copy.source(settings));
        return copy;
    }

    private static void append(List<FileCopy> copies, String phase) throws IOException {
        for (FileCopy copy : copies) {
            copy.append(
                    IntStream.range(0, 200).mapToObj(line -> phase + " " + line).toArray(String[]::new));
        }
    }

    private static void compare(List<FileCopy> copies) throws IOException {
        for (FileCopy copy : copies) {
            copy.awaitTopic(Files.readAllLines(copy.file()).toArray(String[]::new));
        }
    }
}
