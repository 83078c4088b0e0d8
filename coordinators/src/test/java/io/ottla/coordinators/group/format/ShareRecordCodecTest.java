package io.ottla.coordinators.group.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.share.ShareAssignment;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.share.ShareSubscription;
import io.ottla.coordinators.group.state.share.StatePartitions;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataValue;
import org.junit.jupiter.api.Test;

/** The records of share groups are, byte for byte, those of Kafka's generated classes, and come back as they were. */
class ShareRecordCodecTest {
    private static final String GROUP = "größe";
    private static final Uuid TOPIC = new Uuid(3, -4);
    private static final List<Integer> NUMBERS = List.of(0, 5, 300);
    private static final PartitionSet PARTITIONS = PartitionSet.of(Map.of(TOPIC, NUMBERS));

    @Test
    void writesAMember() {
        check(
                new ShareRecord.Subscribed(
                        GROUP,
                        "m",
                        Optional.of(new ShareSubscription(
                                Optional.of("rack"), "client", "/host", new TreeSet<>(List.of("b", "a"))))),
                10,
                new ShareGroupMemberMetadataKey().setGroupId(GROUP).setMemberId("m"),
                new ShareGroupMemberMetadataValue()
                        .setRackId("rack")
                        .setClientId("client")
                        .setClientHost("/host")
                        .setSubscribedTopicNames(List.of("a", "b")));
    }

    @Test
    void writesTheEpochs() {
        Optional<ShareRecord.Stamp> stamp = Optional.of(new ShareRecord.Stamp(7, -8));
        check(
                new ShareRecord.GroupEpoch(GROUP, stamp),
                11,
                new ShareGroupMetadataKey().setGroupId(GROUP),
                new ShareGroupMetadataValue().setEpoch(7).setMetadataHash(-8));
        check(
                new ShareRecord.TargetEpoch(GROUP, stamp),
                12,
                new ShareGroupTargetAssignmentMetadataKey().setGroupId(GROUP),
                new ShareGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(7)
                        .setAssignmentTimestamp(-8));
    }

    @Test
    void writesTheAssignments() {
        check(
                new ShareRecord.Targeted(GROUP, "m", Optional.of(PARTITIONS)),
                13,
                new ShareGroupTargetAssignmentMemberKey().setGroupId(GROUP).setMemberId("m"),
                new ShareGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(List.of(new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                                .setTopicId(TOPIC)
                                .setPartitions(NUMBERS))));
        check(
                new ShareRecord.Assigned(GROUP, "m", Optional.of(new ShareAssignment(5, 3, PARTITIONS))),
                14,
                new ShareGroupCurrentMemberAssignmentKey().setGroupId(GROUP).setMemberId("m"),
                new ShareGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(5)
                        .setPreviousMemberEpoch(3)
                        .setAssignedPartitions(List.of(new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                                .setTopicId(TOPIC)
                                .setPartitions(NUMBERS))));
    }

    @Test
    void writesThePartitionsThatHaveStates() {
        Uuid old = new Uuid(1, 1);
        var topic = new ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo()
                .setTopicId(TOPIC)
                .setTopicName("jobs");
        check(
                new ShareRecord.States(
                        GROUP,
                        Optional.of(new StatePartitions(
                                PartitionSet.of(Map.of(TOPIC, List.of(301))),
                                PARTITIONS,
                                Set.of(old),
                                Map.of(TOPIC, "jobs", old, "old"),
                                Map.of()))),
                15,
                new ShareGroupStatePartitionMetadataKey().setGroupId(GROUP),
                new ShareGroupStatePartitionMetadataValue()
                        .setInitializingTopics(List.of(topic.duplicate().setPartitions(List.of(301))))
                        .setInitializedTopics(List.of(topic.duplicate().setPartitions(NUMBERS)))
                        .setDeletingTopics(List.of(new ShareGroupStatePartitionMetadataValue.TopicInfo()
                                .setTopicId(old)
                                .setTopicName("old"))));
    }

    @Test
    void keepsTheNamesOfDeletedTopicsInAFieldThatOtherReadersSkip() {
        var record = new ShareRecord.States(
                GROUP,
                Optional.of(new StatePartitions(
                        PartitionSet.EMPTY, PARTITIONS, Set.of(), Map.of(TOPIC, "jobs"), Map.of("gone", 0))));
        byte[] value = GroupRecordCodec.value(record);

        var kafkas = new ShareGroupStatePartitionMetadataValue(
                new ByteBufferAccessor(ByteBuffer.wrap(value).position(Short.BYTES)), (short) 0);

        assertThat(kafkas.initializedTopics().get(0).partitions()).isEqualTo(NUMBERS);
        assertThat(GroupRecordCodec.read(ByteBuffer.wrap(GroupRecordCodec.key(record)), ByteBuffer.wrap(value)))
                .contains(record);
    }

    private static void check(ShareRecord record, int kind, ApiMessage kafkasKey, ApiMessage kafkasValue) {
        byte[] key = KafkasBytes.of(kind, kafkasKey);
        byte[] value = KafkasBytes.of(0, kafkasValue);
        assertThat(GroupRecordCodec.key(record)).isEqualTo(key);
        assertThat(GroupRecordCodec.value(record)).isEqualTo(value);
        assertThat(GroupRecordCodec.read(ByteBuffer.wrap(key), ByteBuffer.wrap(value)))
                .contains(record);

        CoordinatorRecord tombstone =
                GroupRecordCodec.read(ByteBuffer.wrap(key), null).orElseThrow();
        assertThat(GroupRecordCodec.key(tombstone)).isEqualTo(key);
        assertThat(GroupRecordCodec.value(tombstone)).isNull();
    }
}
