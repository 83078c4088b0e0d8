package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;

/** An exactly-once source that writes a topic, and a sink that reads it. Whenever the cluster is whole, both must be healthy. */
public final class ConnectLoad implements Load {
    private final ClusterOfProcesses cluster;
    private final List<String> connectors;
    private final ScriptedConnector source;
    private final ScriptedConnector sink;
    private final Pipeline pipeline;

    /** Creates the topic and the connectors. */
    public ConnectLoad(ClusterOfProcesses cluster, UnequalNodes nodes, String topic, Workload.Traffic traffic) {
        String bootstrap = traffic.bootstrap();
        this.cluster = cluster;
        connectors = List.of(topic + "-source", topic + "-sink");
        try {
            source = new ScriptedConnector(bootstrap, nodes.folder().resolve("source"), topic, false);
            sink = new ScriptedConnector(bootstrap, nodes.folder().resolve("sink"), topic, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        JavaClients.createTopic(bootstrap, new NewTopic(topic, ScriptedConnector.PARTITIONS, (short) 3));
        api(1).create(connectors.get(0), source.config("tasks.max=2"));
        api(2).create(
                        connectors.get(1),
                        sink.config("tasks.max=2", "consumer.override.isolation.level=read_committed"));
        pipeline = new Pipeline(number -> source.feed(1), traffic, topic, ScriptedConnector.PARTITIONS);
    }

    private ConnectClient api(int node) {
        return new ConnectClient(cluster.node(node).addresses().http());
    }

    @Override
    public Map<Client, Long> progress() {
        Map<Client, Long> progress = new HashMap<>(pipeline.progress());
        progress.put(new Client(Work.READS, "the sink of " + sink.name()), sink.bytesOf("target"));
        return progress;
    }

    @Override
    public void beforeFault() {
        Pipeline.soon(() -> connectors.forEach(connector -> {
            JsonNode status = api(3).status(connector);
            assertThat(status.findValuesAsText("state"))
                    .as("%s", status)
                    .hasSize(3)
                    .containsOnly("RUNNING");
            assertThat(status.findValues("stalled")).as("%s", status).isEmpty();
        }));
    }

    @Override
    public void finish() {
        pipeline.finish();
        awaitAll();
    }

    @Override
    public void goOnAfterRestore() {
        source.feed(10);
        Pipeline.soon(() -> connectors.forEach(
                connector -> assertThat(api(3).status(connector).toString())
                        .contains("ottla connect start")
                        .doesNotContain("RUNNING")));
        assertThat(pipeline.values())
                .as("the source waits")
                .hasSizeLessThan(source.input().size());
        connectors.forEach(connector -> Ottla.through(cluster.node(1), "connect", "edit", connector, "--own")
                .output());
        Ottla.through(cluster.node(1), "connect", "start").output();
        beforeFault();
        awaitAll();
    }

    private void awaitAll() {
        Pipeline.soon(() -> {
            assertThat(pipeline.values())
                    .as("the source writes each record once")
                    .containsExactlyInAnyOrderElementsOf(source.input());
            assertThat(Set.copyOf(sink.output()))
                    .as("the sink gets each record")
                    .isEqualTo(Set.copyOf(source.input()));
        });
    }

    @Override
    public void remove() {
        connectors.forEach(connector -> api(1).expect(204, "DELETE", "/connectors/" + connector, Map.of()));
    }

    @Override
    public void close() {
        pipeline.close();
    }
}
