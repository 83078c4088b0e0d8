package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.workload.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;

/**
 * An exactly-once source that writes a topic, a sink that reads it, and a link and a flow from the second cluster of
 * {@link UnequalNodes}. Whenever the cluster is whole, the status of each must be healthy.
 */
public final class PipelineLoad implements Load {
    private static final String LINKS = "/kafka/v3/clusters/-/links";
    private static final Duration FEED_EVERY = Duration.ofMillis(200);

    private final ClusterOfProcesses cluster;
    private final String bootstrap;
    private final String east;
    private final String topic;
    private final ScriptedConnector source;
    private final ScriptedConnector sink;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> readers = new ArrayList<>();
    private final Map<String, Set<String>> read = new HashMap<>();
    private final Future<Integer> writer;
    private volatile boolean writing = true;
    private volatile boolean reading = true;

    /** Creates the topics, the connectors and the link. */
    public PipelineLoad(ClusterOfProcesses cluster, UnequalNodes nodes, String topic, String bootstrap) {
        this.cluster = cluster;
        this.bootstrap = bootstrap;
        this.east = nodes.east();
        this.topic = topic;
        try {
            source = new ScriptedConnector(bootstrap, nodes.folder().resolve("source"), topic, false);
            sink = new ScriptedConnector(bootstrap, nodes.folder().resolve("sink"), topic, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        JavaClients.createTopic(bootstrap, new NewTopic(topic, ScriptedConnector.PARTITIONS, (short) 3));
        List.of(linked(), flowed()).forEach(name -> JavaClients.createTopic(east, name, 1, Map.of()));
        api(1).create(topic + "-source", source.config("tasks.max=2"));
        api(2).create(topic + "-sink", sink.config("tasks.max=2", "consumer.override.isolation.level=read_committed"));
        List<Map<String, String>> settings = List.of(
                Map.of("name", "bootstrap.servers", "value", east), Map.of("name", "topics", "value", linked()));
        api(2).expect(201, "POST", LINKS + "?link_name=" + topic, Map.of("configs", settings));
        writer = threads.submit(this::write);
        Map.of(topic, ScriptedConnector.PARTITIONS, linked(), 1, "east." + flowed(), 1)
                .forEach((name, partitions) -> {
                    Set<String> values = ConcurrentHashMap.newKeySet();
                    read.put(name, values);
                    readers.add(threads.submit(() -> read(name, partitions, values)));
                });
    }

    private String linked() {
        return topic + "-linked";
    }

    private String flowed() {
        return topic + "-flowed";
    }

    private ConnectClient api(int node) {
        return new ConnectClient(cluster.node(node).addresses().http());
    }

    /** Returns how many records each input has got. */
    private int write() {
        int count = 0;
        try (Producer<String, String> producer = JavaClients.producer(east, Map.of())) {
            for (; writing; count++) {
                source.feed(1);
                for (String name : List.of(linked(), flowed())) {
                    JavaClients.get(producer.send(new ProducerRecord<>(name, String.valueOf(count))));
                }
                LockSupport.parkNanos(FEED_EVERY.toNanos());
            }
        }
        return count;
    }

    private void read(String name, int partitions, Set<String> values) {
        Map<String, Object> settings = Map.of(
                "isolation.level", "read_committed", "allow.auto.create.topics", false, "request.timeout.ms", 5_000);
        try (Consumer<String, String> consumer = JavaClients.consumer(bootstrap, settings)) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(number -> new TopicPartition(name, number))
                    .toList());
            while (reading) {
                consumer.poll(FEED_EVERY).forEach(record -> values.add(record.value()));
            }
        }
    }

    @Override
    public Map<Client, Long> progress() {
        readers.stream().filter(Future::isDone).forEach(JavaClients::get);
        Map<Client, Long> progress = new HashMap<>();
        read.forEach(
                (name, values) -> progress.put(new Client(Work.READS, "the reader of " + name), (long) values.size()));
        progress.put(new Client(Work.READS, "the sink of " + topic), sink.bytesOf("target"));
        return progress;
    }

    @Override
    public void beforeFault() {
        soon(() -> {
            for (String connector : List.of(topic + "-source", topic + "-sink")) {
                JsonNode status = api(3).status(connector);
                assertThat(status.findValuesAsText("state"))
                        .as("%s", status)
                        .hasSize(3)
                        .containsOnly("RUNNING");
                assertThat(status.findValues("stalled")).as("%s", status).isEmpty();
            }
            JsonNode mirror =
                    api(2).get(LINKS + "/" + topic + "/mirrors/" + linked()).body();
            assertThat(mirror.path("state").asText()).as("%s", mirror).isEqualTo("MIRRORING");
            for (JsonNode status : List.of(
                    mirror,
                    api(2).get("/mirror/flows").body(),
                    api(3).get("/mirror/flows").body())) {
                assertThat(status.findValues("stalled"))
                        .as("%s", status)
                        .isNotEmpty()
                        .allMatch(JsonNode::isNull);
            }
        });
    }

    @Override
    public void finish() {
        writing = false;
        List<String> written = IntStream.range(0, JavaClients.get(writer))
                .mapToObj(String::valueOf)
                .toList();
        soon(() -> {
            assertThat(values(topic))
                    .as("the source writes each record once")
                    .containsExactlyInAnyOrderElementsOf(source.input());
            assertThat(Set.copyOf(sink.output()))
                    .as("the sink gets each record")
                    .isEqualTo(Set.copyOf(source.input()));
            assertThat(values("east." + flowed()))
                    .as("the flow copies each record once")
                    .isEqualTo(written);
            assertThat(JavaClients.readAll(bootstrap, linked()))
                    .as("the link keeps the offsets")
                    .hasSameSizeAs(written)
                    .allMatch(record -> record.value().equals(String.valueOf(record.offset())));
        });
        List.of("-source", "-sink")
                .forEach(kind -> api(1).expect(204, "DELETE", "/connectors/" + topic + kind, Map.of()));
        api(2).expect(204, "DELETE", LINKS + "/" + topic + "?force=true", Map.of());
    }

    private List<String> values(String name) {
        return JavaClients.readAll(bootstrap, name).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static void soon(ThrowingRunnable check) {
        await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(check);
    }

    @Override
    public void close() {
        writing = false;
        reading = false;
        threads.shutdown();
        await("the readers end").atMost(ClusterOfProcesses.WITHIN).until(threads::isTerminated);
    }
}
