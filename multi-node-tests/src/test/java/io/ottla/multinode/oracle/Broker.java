package io.ottla.multinode.oracle;

import static io.ottla.multinode.harness.JavaClients.get;

import io.ottla.multinode.harness.JavaClients;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The clients that the runs of a wave share on one broker. */
final class Broker implements AutoCloseable {
    final String bootstrap;
    private final Admin admin;
    private final Producer<String, String> producer;

    Broker(String bootstrap) {
        this.bootstrap = bootstrap;
        admin = JavaClients.admin(bootstrap);
        producer = JavaClients.producer(bootstrap, Map.of());
    }

    void createTopics(Application app) {
        List<NewTopic> topics = new ArrayList<>();
        app.inputs.forEach(
                input -> topics.add(new NewTopic(input.topic(), input.need().partitions(), (short) 1)));
        app.outputs.forEach(output -> topics.add(new NewTopic(output.topic(), output.partitions(), (short) 1)));
        get(admin.createTopics(topics).all());
    }

    void deleteTopics(Application app) {
        get(admin.deleteTopics(topics(app).keySet()).all());
    }

    /** The partition count of each topic of an application. */
    Map<String, Integer> topics(Application app) {
        List<String> names = get(admin.listTopics().names()).stream()
                .filter(name -> name.startsWith(app.id + "-"))
                .toList();
        Map<String, Integer> counts = new TreeMap<>();
        get(admin.describeTopics(names).allTopicNames())
                .forEach((name, topic) -> counts.put(name, topic.partitions().size()));
        return counts;
    }

    /** The settings that a topic was created with. */
    Map<String, String> settings(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> settings = new TreeMap<>();
        get(admin.describeConfigs(List.of(resource)).all()).get(resource).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(entry -> settings.put(entry.name(), entry.value()));
        return settings;
    }

    /** Returns when the broker has the records. */
    void write(List<ProducerRecord<String, String>> records) {
        records.stream().map(producer::send).toList().forEach(JavaClients::get);
    }

    ConsumerGroupDescription group(Application app) {
        return get(admin.describeConsumerGroups(List.of(app.id)).all()).get(app.id);
    }

    Map<TopicPartition, Long> committed(Application app) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        get(admin.listConsumerGroupOffsets(app.id).partitionsToOffsetAndMetadata())
                .forEach((partition, commit) -> offsets.put(partition, commit == null ? 0 : commit.offset()));
        return offsets;
    }

    /** The high watermarks, which include open transactions. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        get(admin.listOffsets(partitions.stream().collect(Collectors.toMap(key -> key, key -> OffsetSpec.latest())))
                        .all())
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
