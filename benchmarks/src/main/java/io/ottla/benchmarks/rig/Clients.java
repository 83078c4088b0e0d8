package io.ottla.benchmarks.rig;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates Kafka clients of one cluster, and administers its topics.
 *
 * @param settings what all these clients share
 */
public record Clients(Map<String, Object> settings) {

    public static Clients of(String bootstrap) {
        return new Clients(Map.of("bootstrap.servers", bootstrap));
    }

    public String bootstrap() {
        return (String) settings.get("bootstrap.servers");
    }

    /** These clients with more settings, each of the form {@code NAME=VALUE}. */
    public Clients with(String... more) {
        Map<String, Object> all = new HashMap<>(settings);
        for (String setting : more) {
            String[] parts = setting.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return new Clients(all);
    }

    public Admin admin(String... more) {
        return Admin.create(with(more).settings);
    }

    public KafkaProducer<byte[], byte[]> producer(String... more) {
        return new KafkaProducer<>(with(more).settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    public KafkaConsumer<byte[], byte[]> consumer(String... more) {
        return new KafkaConsumer<>(with(more).settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** A topic that needs two in-sync replicas if it has several. */
    public static NewTopic topic(String name, int partitions, int replicas) {
        return new NewTopic(name, partitions, (short) replicas)
                .configs(new HashMap<>(Map.of("min.insync.replicas", replicas > 1 ? "2" : "1")));
    }

    /** Creates a topic, waits until all its replicas are in sync, and returns its name. */
    public String create(NewTopic topic) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(topic)).all().get();
            awaitInSync(admin, List.of(topic.name()));
        }
        return topic.name();
    }

    public void delete(Collection<String> topics) throws Exception {
        try (Admin admin = admin()) {
            admin.deleteTopics(topics).all().get();
        }
    }

    /** Waits until so many brokers are registered and all replicas are in sync. */
    void awaitWhole(int brokers) throws Exception {
        try (Admin admin = admin("default.api.timeout.ms=180000")) {
            TimeLimit.await(
                    brokers + " brokers",
                    () -> admin.describeCluster().nodes().get().size() >= brokers);
            awaitInSync(
                    admin,
                    admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()
                            .get());
        }
    }

    /** Waits until each partition of the topics has a leader and all its replicas are in sync. */
    public static void awaitInSync(Admin admin, Collection<String> topics) throws Exception {
        TimeLimit.await("the replicas of " + topics.size() + " topics", () -> {
            try {
                return admin.describeTopics(topics).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.leader() != null
                                && !partition.leader().isEmpty()
                                && partition.isr().size()
                                        == partition.replicas().size());
            } catch (ExecutionException notKnownYet) {
                return false;
            }
        });
    }
}
