package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first lookup of an input reaches a broker that does not have the latest change yet. */
@Tag("nodes")
@Tag("part:streams")
class LaggingMetadataTest extends OnCluster {
    private final Queue<ListTopicsResult> staleLists = new ConcurrentLinkedQueue<>();
    private final Queue<DescribeTopicsResult> staleDescriptions = new ConcurrentLinkedQueue<>();
    private final StreamsBuilder builder = new StreamsBuilder();

    @BeforeEach
    void useLaggingClients() {
        settings.put("group.protocol", "classic");
        clients = new LaggingClients();
    }

    @Test
    void aNewInputIsRead() {
        createUnseen(id + "-new");
        builder.stream(id + "-new").foreach((key, value) -> {});

        awaitAssignment(new TopicPartition(id + "-new", 0));
    }

    @Test
    void aNewTopicThatMatchesAPatternIsRead() {
        createUnseen(id + "-new");
        builder.stream(Pattern.compile(id + ".*")).foreach((key, value) -> {});

        awaitAssignment(new TopicPartition(id + "-new", 0));
    }

    @Test
    void aTopicThatOnlyTheConsumerKnowsIsReadHoweverLongTheOtherBrokerLags() {
        ListTopicsResult before = admin.listTopics();
        Brokers.await(before.names());
        staleLists.addAll(Collections.nCopies(1000, before));
        createTopic(id + "-new");
        builder.stream(Pattern.compile(id + ".*")).foreach((key, value) -> {});
        awaitAssignment(new TopicPartition(id + "-new", 0));
    }

    @Test
    void anAddedPartitionIsRead() {
        DescribeTopicsResult before = admin.describeTopics(List.of(id));
        Brokers.await(before.allTopicNames());
        staleDescriptions.add(before);
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        builder.stream(id).foreach((key, value) -> {});

        awaitAssignment(new TopicPartition(id, 1));
    }

    @Test
    void aGlobalTableOfANewTopicIsLoaded() {
        write("a");
        builder.globalTable(id, Materialized.as("store"));

        awaitValue(start(builder), "a", "a");
    }

    private void createUnseen(String topic) {
        ListTopicsResult before = admin.listTopics();
        Brokers.await(before.names());
        staleLists.add(before);
        createTopic(topic);
    }

    private void awaitAssignment(TopicPartition partition) {
        KafkaStreams streams = start(builder);
        await(() -> failure.isDone()
                || streams.metadataForLocalThreads().stream()
                        .flatMap(thread -> thread.activeTasks().stream())
                        .anyMatch(task -> task.topicPartitions().contains(partition)));
        assertThat(failure).isNotDone();
    }

    private final class LaggingClients extends DefaultKafkaClientSupplier {
        @Override
        public Admin getAdmin(Map<String, Object> config) {
            return new ForwardingAdmin(config) {
                @Override
                public ListTopicsResult listTopics(ListTopicsOptions options) {
                    return Objects.requireNonNullElseGet(staleLists.poll(), () -> super.listTopics(options));
                }

                @Override
                public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
                    return Objects.requireNonNullElseGet(
                            staleDescriptions.poll(), () -> super.describeTopics(topics, options));
                }
            };
        }

        @Override
        public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
            AtomicBoolean known = new AtomicBoolean();
            return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()) {
                @Override
                public List<PartitionInfo> partitionsFor(String topic) {
                    return known.getAndSet(true) ? super.partitionsFor(topic) : List.of();
                }
            };
        }
    }
}
