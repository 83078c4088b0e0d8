package io.ottla.coordinators.group.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.consumer.MemberState;
import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.TaskAssignment;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.group.state.streams.Topology;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The records of streams groups are, byte for byte, those of Kafka's own generated classes, and come back as they were. */
class StreamsRecordCodecProperties {
    private static final String GROUP = "gr\u00fcn";
    private static final SortedMap<String, String> PAIRS = new TreeMap<>(Map.of("k", "v"));

    static LongStream seeds() {
        return LongStream.range(0, 30).map(seed -> seed * 7_919);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void writesEpochsAsKafkaDoes(long seed) {
        Random random = new Random(seed);
        int epoch = random.nextInt();
        long mark = random.nextBoolean() ? 0 : random.nextLong();
        int ready = random.nextInt(3) - 1;

        check(
                value -> new StreamsRecord.GroupEpoch(GROUP, value),
                new StreamsRecord.Epoch(epoch, mark, ready, PAIRS),
                new StreamsGroupMetadataKey().setGroupId(GROUP),
                new StreamsGroupMetadataValue()
                        .setEpoch(epoch)
                        .setMetadataHash(mark)
                        .setValidatedTopologyEpoch(ready)
                        .setLastAssignmentConfigs(List.of(new StreamsGroupMetadataValue.LastAssignmentConfig()
                                .setKey("k")
                                .setValue("v"))));
        check(
                value -> new StreamsRecord.TargetEpoch(GROUP, value),
                new StreamsRecord.Computed(epoch, mark),
                new StreamsGroupTargetAssignmentMetadataKey().setGroupId(GROUP),
                new StreamsGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(epoch)
                        .setAssignmentTimestamp(mark));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void writesMembersAsKafkaDoes(long seed) {
        Random random = new Random(seed);
        Optional<String> instance = Optional.of("one").filter(unused -> random.nextBoolean());
        Optional<String> rack = Optional.of("rack").filter(unused -> random.nextBoolean());
        Optional<Integer> port = Optional.of(random.nextInt(65_536)).filter(unused -> random.nextBoolean());

        check(
                value -> new StreamsRecord.Joined(GROUP, "m", value),
                new StreamsMember(
                        instance,
                        rack,
                        "c",
                        "/h",
                        5,
                        6,
                        "p",
                        port.map(number -> new StreamsMember.Endpoint("e", number)),
                        PAIRS),
                new StreamsGroupMemberMetadataKey().setGroupId(GROUP).setMemberId("m"),
                new StreamsGroupMemberMetadataValue()
                        .setInstanceId(instance.orElse(null))
                        .setRackId(rack.orElse(null))
                        .setClientId("c")
                        .setClientHost("/h")
                        .setRebalanceTimeoutMs(5)
                        .setTopologyEpoch(6)
                        .setProcessId("p")
                        .setUserEndpoint(port.map(number -> new StreamsGroupMemberMetadataValue.Endpoint()
                                        .setHost("e")
                                        .setPort(number))
                                .orElse(null))
                        .setClientTags(List.of(new StreamsGroupMemberMetadataValue.KeyValue()
                                .setKey("k")
                                .setValue("v"))));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void writesTasksAsKafkaDoes(long seed) {
        Random random = new Random(seed);
        Tasks assigned = Tasks.of(tasks(random, 0), tasks(random, 0), tasks(random, 0));
        Tasks revoking = Tasks.of(tasks(random, 500), tasks(random, 500), tasks(random, 500));
        Map<Task, Integer> since = Stream.concat(assigned.active().stream(), revoking.active().stream())
                .collect(Collectors.toMap(task -> task, task -> task.partition() + 1));
        int state = random.nextInt(3);

        check(
                value -> new StreamsRecord.Targeted(GROUP, "m", value),
                assigned,
                new StreamsGroupTargetAssignmentMemberKey().setGroupId(GROUP).setMemberId("m"),
                new StreamsGroupTargetAssignmentMemberValue()
                        .setActiveTasks(target(assigned.active()))
                        .setStandbyTasks(target(assigned.standby()))
                        .setWarmupTasks(target(assigned.warmup())));
        check(
                value -> new StreamsRecord.Assigned(GROUP, "m", value),
                new TaskAssignment(9, 7, MemberState.of(state), assigned, revoking, since),
                new StreamsGroupCurrentMemberAssignmentKey().setGroupId(GROUP).setMemberId("m"),
                new StreamsGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(9)
                        .setPreviousMemberEpoch(7)
                        .setState((byte) (state + 1))
                        .setActiveTasks(current(assigned.active(), true))
                        .setStandbyTasks(current(assigned.standby(), false))
                        .setWarmupTasks(current(assigned.warmup(), false))
                        .setActiveTasksPendingRevocation(current(revoking.active(), true))
                        .setStandbyTasksPendingRevocation(current(revoking.standby(), false))
                        .setWarmupTasksPendingRevocation(current(revoking.warmup(), false)));
    }

    @Test
    void writesTopologiesAsKafkaDoes() {
        var config =
                List.of(new StreamsGroupTopologyValue.TopicConfig().setKey("k").setValue("v"));
        check(
                value -> new StreamsRecord.TopologySet(GROUP, value),
                new Topology(
                        3,
                        List.of(new Topology.Subtopology(
                                "0",
                                List.of("a", "b"),
                                List.of("c.*"),
                                List.of(new Topology.InternalTopic("log", 0, -1, PAIRS)),
                                List.of("out"),
                                List.of(new Topology.InternalTopic("in", 4, 3, new TreeMap<>())),
                                List.of(new Topology.Copartitioned(List.of(1), List.of(), List.of(0)))))),
                new StreamsGroupTopologyKey().setGroupId(GROUP),
                new StreamsGroupTopologyValue()
                        .setEpoch(3)
                        .setSubtopologies(List.of(new StreamsGroupTopologyValue.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of("a", "b"))
                                .setSourceTopicRegex(List.of("c.*"))
                                .setStateChangelogTopics(List.of(new StreamsGroupTopologyValue.TopicInfo()
                                        .setName("log")
                                        .setReplicationFactor((short) -1)
                                        .setTopicConfigs(config)))
                                .setRepartitionSinkTopics(List.of("out"))
                                .setRepartitionSourceTopics(List.of(new StreamsGroupTopologyValue.TopicInfo()
                                        .setName("in")
                                        .setPartitions(4)
                                        .setReplicationFactor((short) 3)))
                                .setCopartitionGroups(List.of(new StreamsGroupTopologyValue.CopartitionGroup()
                                        .setSourceTopics(List.of((short) 1))
                                        .setRepartitionSourceTopics(List.of((short) 0)))))));
    }

    private static List<Task> tasks(Random random, int from) {
        return random.ints(random.nextInt(200), from, from + 300)
                .mapToObj(number -> new Task("" + random.nextInt(3), number))
                .toList();
    }

    private static List<StreamsGroupTargetAssignmentMemberValue.TaskIds> target(SortedSet<Task> tasks) {
        return Task.bySubtopology(tasks).entrySet().stream()
                .map(ids -> new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                        .setSubtopologyId(ids.getKey())
                        .setPartitions(ids.getValue()))
                .toList();
    }

    private static List<StreamsGroupCurrentMemberAssignmentValue.TaskIds> current(
            SortedSet<Task> tasks, boolean epochs) {
        return Task.bySubtopology(tasks).entrySet().stream()
                .map(ids -> new StreamsGroupCurrentMemberAssignmentValue.TaskIds()
                        .setSubtopologyId(ids.getKey())
                        .setPartitions(ids.getValue())
                        .setAssignmentEpochs(
                                epochs
                                        ? ids.getValue().stream()
                                                .map(number -> number + 1)
                                                .toList()
                                        : List.of()))
                .toList();
    }

    private static <T> void check(
            Function<Optional<T>, StreamsRecord> record, T value, ApiMessage key, ApiMessage kafkas) {
        byte[] keyBytes = MessageUtil.toCoordinatorTypePrefixedBytes(key);
        byte[] valueBytes = MessageUtil.toVersionPrefixedBytes((short) 0, kafkas);
        assertThat(GroupRecordCodec.key(record.apply(Optional.of(value)))).isEqualTo(keyBytes);
        assertThat(GroupRecordCodec.value(record.apply(Optional.of(value)))).isEqualTo(valueBytes);
        assertThat(GroupRecordCodec.value(record.apply(Optional.empty()))).isNull();
        assertThat(GroupRecordCodec.read(ByteBuffer.wrap(keyBytes), ByteBuffer.wrap(valueBytes)))
                .contains(record.apply(Optional.of(value)));
        assertThat(GroupRecordCodec.read(ByteBuffer.wrap(keyBytes), null)).contains(record.apply(Optional.empty()));
    }
}
