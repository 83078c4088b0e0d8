package io.ottla.multinode.connect;

import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The surroundings of a {@link ConnectLoad} and a {@link CopyLoad}: a second cluster, and nodes that differ. Node 1 runs no links and
 * flows, node 2 has no registry and no REST proxy, and node 3 lacks the plugin. All give the same loopback address for their HTTP port.
 */
public final class UnequalNodes implements AutoCloseable {
    private final Path folder;
    private final OttlaProcess east;

    /** Starts the second cluster at a place that all nodes reach. The flow reaches the nodes with the settings {@code west}. */
    public UnequalNodes(Path folder, Place place, Map<String, String> west) {
        this.folder = folder;
        east = OttlaProcess.start(
                NodeSettings.named("faults-east").at(place).withHeapMiB(256).with("ottla.insecure.accepted", "true"));
        try {
            Files.createDirectories(folder.resolve("no-plugins"));
            Plugins.installScripted(Files.createDirectories(folder.resolve("plugins")), folder.resolve("classes"));
            List<String> flow = new ArrayList<>(List.of(
                    "clusters=east,west",
                    "east.bootstrap.servers=" + east.bootstrap(),
                    "east->west.enabled=true",
                    "east->west.topics=flow-.*",
                    "emit.heartbeats.enabled=false",
                    "offset.storage.partitions=2",
                    "replication.factor=3",
                    "tasks.max=1"));
            west.forEach((name, value) -> flow.add("west." + name + "=" + value));
            Files.write(folder.resolve("mm2.properties"), flow);
        } catch (IOException e) {
            east.close();
            throw new UncheckedIOException(e);
        }
    }

    /** The settings of one node. */
    public NodeSettings of(int node, NodeSettings same) {
        NodeSettings own = withoutFlow(node, same);
        return node == 1
                ? own
                : own.with(
                        "ottla.mirror.config", folder.resolve("mm2.properties").toString());
    }

    /** The same without the flow, which would create its topics at once. */
    public NodeSettings withoutFlow(int node, NodeSettings same) {
        String scheme = same.settings().containsKey("ssl.keystore.location") ? "https" : "http";
        NodeSettings own = same.with("ottla.http.advertised.url", scheme + "://127.0.0.1:8080")
                .with("min.insync.replicas", "2")
                .with(
                        "ottla.connect.plugin.path",
                        folder.resolve(node == 3 ? "no-plugins" : "plugins").toString())
                .with("ottla.connect.allow.remote.changes", "true")
                .with("ottla.connect.exactly.once.source.support", "enabled")
                .with("ottla.connect.offset.flush.interval.ms", "1000")
                .with("ottla.connect.restart.backoff.max.ms", "2000")
                .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter");
        return own.with(
                "ottla.roles",
                node == 1
                        ? "broker,connect,http,registry"
                        : node == 2 ? "broker,connect,mirror" : "broker,connect,http,mirror,registry");
    }

    Path folder() {
        return folder;
    }

    String east() {
        return east.bootstrap();
    }

    @Override
    public void close() {
        east.closeAndForget();
    }
}
