package io.ottla.multinode.connect;

import io.ottla.multinode.harness.ClusterExtension;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Debezium's source and sink on three nodes. */
@Tag("long")
@Tag("part:connect")
class DebeziumIT {
    @RegisterExtension
    static final ClusterExtension NODES = TableCopy.cluster(3);

    @Test
    void copiesATableThroughCrashesOfANodeAWorkerAndTheDatabase(@TempDir Path dir) throws IOException {
        new TableCopy(NODES.cluster()).runThroughCrashes(dir);
    }
}
