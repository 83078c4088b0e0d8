package io.ottla.multinode.twin;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Commits, fetches and deletes the offsets of a run's groups. */
final class Offsets {
    private final Twin twin;
    private final Topics topics;
    private final Groups groups;
    private final Producers producers;
    private boolean committed;

    Offsets(Twin twin, Topics topics, Groups groups, Producers producers) {
        this.twin = twin;
        this.topics = topics;
        this.groups = groups;
        this.producers = producers;
    }

    void commit(Operation.CommitOffset commit) {
        committed = true;
        String group = groups.id(commit.group());
        TopicPartition partition = topics.partition(commit.place());
        OffsetCommitRequestPartition offset = new OffsetCommitRequestPartition()
                .setPartitionIndex(partition.partition())
                .setCommittedOffset(commit.offset())
                .setCommittedLeaderEpoch((int) (commit.offset() % 3) - 1)
                .setCommittedMetadata(commit.metadataChars() < 0 ? null : "ü".repeat(commit.metadataChars()));
        twin.ask(
                OffsetCommitResponseData.class,
                commit.version(),
                names -> new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setMemberId(commit.asMember() ? names.memberId(group) : "")
                        .setGenerationIdOrMemberEpoch(commit.asMember() ? groups.epoch(commit.group()) : -1)
                        .setTopics(List.of(new OffsetCommitRequestTopic()
                                .setName(partition.topic())
                                .setTopicId(names.topicId(partition.topic()))
                                .setPartitions(List.of(offset)))));
        readBack(commit.group());
    }

    void commit(Operation.CommitInTransaction commit) {
        committed = true;
        String group = groups.id(commit.group());
        TopicPartition partition = topics.partition(commit.place());
        Producer producer = producers.get(commit.writer());
        producers.prepare(producer, group);
        TxnOffsetCommitRequestPartition offset = new TxnOffsetCommitRequestPartition()
                .setPartitionIndex(partition.partition())
                .setCommittedOffset(commit.offset());
        int version = commit.writer() == Writer.TRANSACTIONAL ? 5 + (int) (commit.offset() % 2) : 3;
        twin.ask(
                TxnOffsetCommitResponseData.class,
                version,
                names -> new TxnOffsetCommitRequestData()
                        .setTransactionalId(producer.transactionalId)
                        .setProducerId(names.producerId(commit.writer()))
                        .setProducerEpoch(producer.epoch())
                        .setGroupId(group)
                        .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                                .setName(partition.topic())
                                .setTopicId(names.topicId(partition.topic()))
                                .setPartitions(List.of(offset)))));
        readBack(commit.group());
    }

    void fetch(Operation.FetchOffset fetch) {
        String group = groups.id(fetch.group());
        TopicPartition partition = topics.partition(fetch.place());
        List<Integer> indexes = List.of(partition.partition());
        twin.ask(OffsetFetchResponseData.class, fetch.version(), names -> {
            OffsetFetchRequestData request =
                    new OffsetFetchRequestData().setRequireStable(fetch.stable() && fetch.version() >= 7);
            if (fetch.version() < 8) {
                return request.setGroupId(group)
                        .setTopics(List.of(new OffsetFetchRequestTopic()
                                .setName(partition.topic())
                                .setPartitionIndexes(indexes)));
            }
            OffsetFetchRequestTopics topic = new OffsetFetchRequestTopics()
                    .setName(partition.topic())
                    .setTopicId(names.topicId(partition.topic()))
                    .setPartitionIndexes(indexes);
            return request.setGroups(
                    List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(List.of(topic))));
        });
    }

    void delete(Operation.DeleteOffset delete) {
        TopicPartition partition = topics.partition(delete.place());
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(groups.id(delete.group()));
        request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(partition.topic())
                        .setPartitions(
                                List.of(new OffsetDeleteRequestPartition().setPartitionIndex(partition.partition()))));
        twin.ask(OffsetDeleteResponseData.class, 0, names -> request);
        readBack(delete.group());
    }

    /** Compares all offsets of a group, with and without those that a transaction is changing. */
    void readBack(int group) {
        twin.ask(OffsetFetchResponseData.class, 9, names -> all(group));
        twin.ask(OffsetFetchResponseData.class, 10, names -> all(group).setRequireStable(true));
    }

    /** Waits until both brokers have dropped the offsets of a deleted topic. */
    void awaitGone(String topic) {
        for (Side side : twin.sides()) {
            for (int group = 0; group < Groups.COUNT; group++) {
                ApiMessage request = all(group).setRequireStable(true);
                side.await(
                        "drop the offsets of " + topic,
                        () -> side.call(OffsetFetchResponseData.class, 9, request)
                                .data()
                                .groups()
                                .get(0)
                                .topics(),
                        left -> left.stream().noneMatch(each -> each.name().equals(topic)));
            }
        }
    }

    /**
     * A group that never had a member ends with its last offset: in Ottla at once, in Kafka at the next check of offset retention.
     * That check would also end groups in the middle of a join, so it is switched off and this method does its work on Kafka.
     * A refused commit leaves such a group in Kafka too, which is not described until some other record is written.
     */
    void expireVacantGroups() {
        Side kafka = twin.kafka();
        for (int group = 0; committed && group < Groups.COUNT; group++) {
            List<String> ids = List.of(groups.id(group));
            DescribeGroupsResponseData.DescribedGroup described = kafka.call(
                            DescribeGroupsResponseData.class, 6, new DescribeGroupsRequestData().setGroups(ids))
                    .data()
                    .groups()
                    .get(0);
            boolean vacant = described.errorCode() == Errors.NONE.code()
                    ? described.groupState().equals("Empty")
                            && described.protocolType().isEmpty()
                            && !hasOffsets(kafka, group)
                    : !isConsumerGroup(kafka, ids);
            if (vacant) {
                kafka.call(DeleteGroupsResponseData.class, 3, new DeleteGroupsRequestData().setGroupsNames(ids));
            }
        }
    }

    private static boolean isConsumerGroup(Side side, List<String> ids) {
        return side.call(
                        ConsumerGroupDescribeResponseData.class,
                        1,
                        new ConsumerGroupDescribeRequestData().setGroupIds(ids))
                .errors()
                .isEmpty();
    }

    /** Whether the group has an offset, committed or in a transaction. */
    private boolean hasOffsets(Side side, int group) {
        OffsetFetchRequestData request = all(group).setRequireStable(true);
        request.groups()
                .get(0)
                .setTopics(topics.all().stream()
                        .map(topic -> new OffsetFetchRequestTopics()
                                .setName(topic.name)
                                .setPartitionIndexes(IntStream.range(0, topic.partitions)
                                        .boxed()
                                        .toList()))
                        .toList());
        return side.call(OffsetFetchResponseData.class, 9, request).data().groups().get(0).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(offset -> offset.committedOffset() >= 0 || offset.errorCode() != Errors.NONE.code());
    }

    private OffsetFetchRequestData all(int group) {
        return new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId(groups.id(group))
                        .setTopics(null)));
    }
}
