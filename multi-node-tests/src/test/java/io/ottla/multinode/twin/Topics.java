package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Creates, changes, describes and deletes the topics of a run. Each change is in force on both brokers when it returns. */
final class Topics {
    private static final byte SET_ON_THE_TOPIC = 1;
    private static final byte DEFAULT = 5;

    private final Twin twin;
    private final String prefix;
    private final Map<Integer, Topic> topics = new TreeMap<>();

    Topics(Twin twin, String prefix) {
        this.twin = twin;
        this.prefix = prefix;
    }

    Topic get(int number) {
        return topics.computeIfAbsent(number, unused -> new Topic(prefix + "topic-" + number));
    }

    List<Topic> all() {
        return List.copyOf(topics.values());
    }

    TopicPartition partition(Operation.Place place) {
        Topic topic = get(place.topic());
        return new TopicPartition(
                topic.name,
                place.partition() < 0 ? topic.partitions : place.partition() % Math.max(1, topic.partitions));
    }

    void create(Operation.CreateTopic create) {
        Topic topic = get(create.topic());
        ApiMessage request = Requests.createTopic(topic.name, create.partitions(), create.settings());
        CreateTopicsResponseData response = twin.same(topic.name, twin.each(side -> {
            Response<CreateTopicsResponseData> created = side.call(CreateTopicsResponseData.class, 7, request);
            CreatableTopicResult result = created.data().topics().iterator().next();
            if (result.errorCode() == Errors.NONE.code()) {
                side.names().topicCreated(topic.name, result.topicId());
                result.configs().removeIf(setting -> isOttlasOwn(setting.name()));
            }
            return created;
        }));
        if (response.topics().iterator().next().errorCode() == Errors.NONE.code()) {
            grown(topic, create.partitions());
        }
    }

    void addPartitions(Operation.AddPartitions add) {
        Topic topic = get(add.topic());
        int count = topic.partitions + add.more();
        CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(Requests.TIMEOUT_MS);
        request.topics()
                .add(new CreatePartitionsTopic()
                        .setName(topic.name)
                        .setCount(count)
                        .setAssignments(null));
        CreatePartitionsResponseData response = twin.ask(CreatePartitionsResponseData.class, 3, names -> request);
        if (response.results().get(0).errorCode() == Errors.NONE.code()) {
            grown(topic, count);
        }
    }

    private void grown(Topic topic, int partitions) {
        int before = topic.partitions;
        topic.partitions = partitions;
        Witnesses.awaitMetadata(twin);
        awaitLeaders(topic.all().subList(before, partitions));
        describe(topic);
    }

    /** Waits until both lead these partitions in a new epoch. */
    void awaitLeaders(List<TopicPartition> partitions) {
        for (Side side : twin.sides()) {
            partitions.forEach(partition -> side.names().elected(partition, Requests.awaitLeader(side, partition)));
        }
    }

    void delete(Operation.DeleteTopic delete) {
        String name = get(delete.topic()).name;
        KafkaFaults.removeSettings(twin.kafka(), get(delete.topic()));
        twin.ask(
                DeleteTopicsResponseData.class,
                6,
                names -> deletion(
                        delete.byId()
                                ? new DeleteTopicState().setTopicId(names.topicId(name))
                                : new DeleteTopicState().setName(name)));
        topics.remove(delete.topic());
        Witnesses.awaitMetadata(twin);
        describe(get(delete.topic()));
    }

    /** Deletes all of them, without comparing. */
    void discard() {
        for (Topic topic : all()) {
            twin.each(side ->
                    side.call(DeleteTopicsResponseData.class, 6, deletion(new DeleteTopicState().setName(topic.name))));
        }
    }

    private static DeleteTopicsRequestData deletion(DeleteTopicState topic) {
        return new DeleteTopicsRequestData().setTimeoutMs(Requests.TIMEOUT_MS).setTopics(List.of(topic));
    }

    void change(Topic topic, OpType how, String name, String value) {
        if (topic.tiered && name.equals("cleanup.policy")) {
            return;
        }
        twin.ask(
                IncrementalAlterConfigsResponseData.class,
                1,
                names -> Requests.changeSetting(topic.name, how, name, value));
        Witnesses.awaitMetadata(twin);
        describeSettings(topic);
    }

    /** Does something while a setting has another value. */
    void with(Topic topic, String name, long value, Runnable action) {
        String before = topic.ownSettings.get(name);
        change(topic, OpType.SET, name, String.valueOf(value));
        action.run();
        change(topic, before == null ? OpType.DELETE : OpType.SET, name, before == null ? "" : before);
    }

    /** Compares a topic's metadata and settings. */
    void describe(Topic topic) {
        twin.ask(
                MetadataResponseData.class,
                13,
                topic.name,
                names -> new MetadataRequestData()
                        .setIncludeTopicAuthorizedOperations(true)
                        .setTopics(List.of(new MetadataRequestTopic().setName(topic.name))));
        describeSettings(topic);
    }

    private void describeSettings(Topic topic) {
        DescribeConfigsResponseData response = twin.same(topic.name, twin.each(side -> {
            Response<DescribeConfigsResponseData> described =
                    side.call(DescribeConfigsResponseData.class, 4, Requests.describeSettings(topic.name));
            described
                    .data()
                    .results()
                    .get(0)
                    .configs()
                    .removeIf(setting -> isOttlasOwn(setting.name())
                            || (topic.tiered && Tiering.SETTINGS.containsKey(setting.name())));
            // Both brokers are given Kafka's value, and list their own default behind it.
            described.data().results().get(0).configs().stream()
                    .filter(setting -> setting.name().equals("flush.messages"))
                    .forEach(setting -> setting.synonyms().removeIf(synonym -> synonym.source() == DEFAULT));
            return described;
        }));
        topic.ownSettings.clear();
        for (DescribeConfigsResourceResult setting : response.results().get(0).configs()) {
            topic.settings.put(setting.name(), setting.value());
            if (setting.configSource() == SET_ON_THE_TOPIC) {
                topic.ownSettings.put(setting.name(), setting.value());
            }
        }
    }

    private static boolean isOttlasOwn(String setting) {
        return setting.startsWith("ottla.") || setting.startsWith("confluent.");
    }
}
