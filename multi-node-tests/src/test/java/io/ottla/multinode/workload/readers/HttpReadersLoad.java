package io.ottla.multinode.workload.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;

/**
 * Readers of each kind of stream, which are cut at any byte and resume at any node (safety rules H1 and H2). Before each fault their
 * topic grows and is trimmed, and before every other one it is made anew. Half of the readers are away during a trim.
 */
public final class HttpReadersLoad implements Load {
    private static final int FIRST_PARTITIONS = 2;

    private final ClusterOfProcesses cluster;
    private final String topic;
    private final Workload.Traffic traffic;
    private final Admin admin;
    private final List<TopicLife> lives = new ArrayList<>();
    private final List<CutReader> steady = new ArrayList<>();
    private final List<CutReader> leaving = new ArrayList<>();
    private final AtomicLong committed = new AtomicLong();
    private AbortingWriter writer;
    private int partitions;
    private int faults;

    /** Creates the topic, and begins. */
    public HttpReadersLoad(ClusterOfProcesses cluster, String topic, Workload.Traffic traffic) {
        this.cluster = cluster;
        this.topic = topic;
        this.traffic = traffic;
        admin = JavaClients.admin(cluster.bootstrap());
        create();
        String path = "/v3/clusters/" + JavaClients.get(admin.describeCluster().clusterId()) + "/topics/" + topic
                + "/records";
        for (CutReader.Kind kind : CutReader.Kind.values()) {
            String name = kind.name().toLowerCase(Locale.ROOT) + " reader of " + topic;
            steady.add(new CutReader("the steady " + name, kind, cluster, path));
            leaving.add(new CutReader("the leaving " + name, kind, cluster, path));
        }
        soon().until(() ->
                readers().stream().noneMatch(reader -> reader.elements().isEmpty()));
    }

    private List<CutReader> readers() {
        return List.of(steady, leaving).stream().flatMap(List::stream).toList();
    }

    private ConditionFactory soon() {
        return await("the readers of " + topic)
                .atMost(ClusterOfProcesses.WITHIN)
                .pollInSameThread();
    }

    private void create() {
        partitions = FIRST_PARTITIONS;
        NewTopic wanted = new NewTopic(topic, Optional.of(partitions), Optional.empty());
        lives.add(new TopicLife(
                JavaClients.get(admin.createTopics(List.of(wanted)).topicId(topic))
                        .toString()));
        write();
    }

    private void write() {
        cluster.awaitAllInSync(topic);
        writer = new AbortingWriter(traffic, topic, partitions, committed);
        awaitCommits();
    }

    private void awaitCommits() {
        long aim = committed.get() + 3;
        soon().until(() -> committed.get() >= aim);
    }

    @Override
    public Map<Client, Long> progress() {
        Map<Client, Long> progress = new HashMap<>();
        progress.put(new Client(Work.TRANSACTIONS, "the transactions on " + topic), committed.get());
        for (CutReader reader : readers()) {
            long records = reader.elements().stream()
                    .filter(element -> element.has("offset"))
                    .count();
            progress.put(new Client(Work.TRANSACTIONS, reader.name), records);
        }
        return progress;
    }

    @Override
    public void beforeFault() {
        if (faults++ % 2 == 0) {
            stopAndRead();
            JavaClients.get(admin.deleteTopics(List.of(topic)).all());
            create();
        }
        leaving.forEach(reader -> reader.setAway(true));
        soon().until(() -> leaving.stream().allMatch(CutReader::isAway));
        awaitCommits();
        Map<TopicPartition, RecordsToDelete> trims = new HashMap<>();
        stopAndRead().forEach((partition, end) -> {
            trims.put(partition, RecordsToDelete.beforeOffset(end));
            lives.get(lives.size() - 1).trimmed.put(partition.partition(), end);
        });
        JavaClients.get(admin.deleteRecords(trims).all());
        leaving.forEach(reader -> reader.setAway(false));
        partitions++;
        JavaClients.get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                .all());
        write();
    }

    /** Ends the writing, and notes the topic's committed records. Returns the ends of its partitions. */
    private Map<TopicPartition, Long> stopAndRead() {
        JavaClients.get(writer.stop());
        Map<TopicPartition, Long> ends = JavaClients.ends(cluster.bootstrap(), topic);
        TopicLife life = lives.get(lives.size() - 1);
        try (Consumer<String, String> consumer =
                JavaClients.consumer(cluster.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            soon().pollInterval(Duration.ofMillis(1)).until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> life.partition(record.partition()).put(record.offset(), record.value()));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return ends;
    }

    @Override
    public void finish() {
        stopAndRead();
        for (CutReader reader : readers()) {
            soon().alias(reader.name).until(() -> TopicLife.check(lives, reader.elements()), lacking -> lacking == 0);
            List<JsonNode> elements = reader.elements();
            assertThat(elements)
                    .noneMatch(element -> element.at("/value/data").asText().startsWith("aborted"));
            assertThat(elements)
                    .as("the gaps of %s", reader.name)
                    .anyMatch(element -> faults == 0 || element.has("gap"));
        }
    }

    @Override
    public void close() {
        var unused = writer.stop();
        readers().forEach(CutReader::close);
        admin.close(Duration.ZERO);
    }
}
