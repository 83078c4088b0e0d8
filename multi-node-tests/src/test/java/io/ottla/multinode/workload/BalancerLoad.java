package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Wholeness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Work for the balancer. Before each fault an operator moves a topic of two replicas off one node, and hands it back to the balancer.
 * So replicas move while the fault begins, and after it. In the end the topic is spread again and has all its records.
 */
public final class BalancerLoad implements Load {
    /** What the nodes need, so that the balancer acts within a round and its moves take seconds. */
    public static final Map<String, String> SETTINGS = Map.of(
            "ottla.balance.mode", "auto",
            "ottla.balance.settle.ms", "3000",
            "ottla.balance.cooldown.ms", "0",
            "ottla.balance.bytes.per.second", String.valueOf(4 << 20));

    /** A node that lacks them is more than a tenth below the mean. */
    private static final int PARTITIONS = 36;

    private static final int RECORDS_PER_PARTITION = 20;
    private static final String VALUE = "x".repeat(10_000);

    private final ClusterOfProcesses cluster;
    private final String topic;
    private final int nodes;
    private int turn;

    /** Creates the topic, and fills it. */
    public BalancerLoad(ClusterOfProcesses cluster, String name) {
        this.cluster = cluster;
        topic = name + Wholeness.OF_TWO_REPLICAS;
        nodes = cluster.nodes().size();
        // Two faults at once reach both replicas, and one of them may be a power failure.
        Map<String, String> settings = Map.of("min.insync.replicas", "1");
        JavaClients.createTopic(cluster.bootstrap(), new NewTopic(topic, PARTITIONS, (short) 2).configs(settings));
        try (Producer<String, String> producer = JavaClients.producer(cluster.bootstrap(), Map.of())) {
            numbers()
                    .mapToObj(number -> producer.send(
                            new ProducerRecord<>(topic, number % PARTITIONS, String.valueOf(number), VALUE)))
                    .toList()
                    .forEach(JavaClients::get);
        }
    }

    private static IntStream numbers() {
        return IntStream.range(0, PARTITIONS * RECORDS_PER_PARTITION);
    }

    /** Nobody waits for the balancer. */
    @Override
    public Map<Client, Long> progress() {
        return Map.of();
    }

    @Override
    public void beforeFault() {
        turn++;
        Optional<NewPartitionReassignment> pair =
                Optional.of(new NewPartitionReassignment(List.of(1 + turn % nodes, 1 + (turn + 1) % nodes)));
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.alterPartitionReassignments(IntStream.range(0, PARTITIONS)
                            .boxed()
                            .collect(Collectors.toMap(number -> new TopicPartition(topic, number), number -> pair)))
                    .all());
        }
        Ottla.at(cluster.bootstrap(), "cluster", "balance", "--unpin", topic).output();
    }

    @Override
    public void finish() {
        // A broker from which an operator has moved replicas gets none until then.
        Ottla.at(cluster.bootstrap(), "cluster", "balance", "--execute").output();
        await("the balancer spreads " + topic)
                .atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(cluster.holders(topic)).hasSizeGreaterThan(2));
        assertThat(JavaClients.readAll(cluster.bootstrap(), topic))
                .allMatch(record -> record.value().equals(VALUE))
                .map(record -> (int) record.offset() * PARTITIONS + record.partition())
                .containsExactlyInAnyOrderElementsOf(numbers().boxed().toList());
    }

    @Override
    public void close() {}
}
